import { splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Erasure, PersonalDataStore } from "#functions/ports/registry/personal-data.ts";
import type { Clock } from "#functions/ports/system.ts";
import { MailRecord } from "#schemas/messaging/mail.ts";
import { Objection, objectionAnswerMailId } from "#schemas/nominations/objection.ts";
import type { Instant } from "#schemas/primitives.ts";
import { Organisation, Person } from "#schemas/registry/registry.ts";
import { withoutContactData, withoutObjector, withoutPhonesOf } from "#schemas/rules/registry/erase-person.rules.ts";
import { withReplacedFacts } from "#schemas/rules/registry/replaced-facts.rules.ts";
import { erasedName } from "#schemas/values/erased.ts";
import { keys, sha256Hex } from "../keys.ts";
import { buildObjectionWrite } from "../publications.ts";
import { buildEditedRowWrites } from "../registry/edited-rows.ts";
import { buildOrganisationWrite } from "../registry/organisation-writes.ts";
import { writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import { buildPasskeyRemovalWrites } from "../seats/passkey-writes.ts";
import { getWriteKey, type TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { buildBlankMailWrite, buildCopyWrites, isObjectionRow, listCopies } from "./address-copies.ts";

/** Ends the transaction of an erasure that another request has finished. */
class AlreadyErased extends Error {}

/** A transaction holds 100 items, and the seat log needs a few. */
const maxWritesInTransaction = 90;

export function dynamoPersonalData(table: WorkTable, clock: Clock): PersonalDataStore {
  return {
    listObjections: (email) => listObjections(table, email),
    erase: async (erasure) => {
      const { person, actor, precondition } = erasure;
      const change = async () => {
        const at = clock.now();
        const writes = await buildErasureWrites(table, erasure, at);
        const surplus = writes.splice(0, Math.max(0, writes.length - maxWritesInTransaction));
        for (const batch of splitIntoBatches(surplus, maxWritesInTransaction)) await table.write(batch);

        const facts = { ...(person && { person: person.id }) };
        return { event: { kind: "erased", at, actor, facts } as const, writes };
      };
      try {
        await writeWithSeatLog(table, change, precondition);
      } catch (error) {
        if (!(error instanceof AlreadyErased)) throw error;
      }
    },
  };
}

async function listObjections(table: WorkTable, email: string): Promise<Objection[]> {
  return (await listCopies(table, email)).filter(isObjectionRow).map((row) => Objection.parse(row));
}

/** The records by which the person is found come last, so that they are in the deciding transaction. */
async function buildErasureWrites(table: WorkTable, erasure: Erasure, at: Instant): Promise<TableWrite[]> {
  const { email, person, objections = [], isAlwaysLogged = false } = erasure;
  const sent = (await listObjections(table, email)).filter((objection) => hasAddress(objection, email));
  const own = sent.filter((one) => objections.some((named) => isSameObjection(one, named)));
  const keptMailIds = sent.filter((one) => !own.includes(one)).map(objectionAnswerMailId);

  const [copyWrites, objectionWrites, accountWrites] = await Promise.all([
    buildCopyWrites(table, email, person, keptMailIds),
    buildObjectionWrites(table, own, at),
    buildAccountWrites(table, erasure, at),
  ]);
  if (!isAlwaysLogged && objectionWrites.length === 0 && accountWrites.length === 0) throw new AlreadyErased();

  // An objection's unsent answer is also a copy, and a transaction may write an item only once.
  const writes = [...copyWrites, ...objectionWrites, ...accountWrites];
  return [...new Map(writes.map((write) => [serialiseKey(write), write])).values()];
}

function serialiseKey(write: TableWrite): string {
  const { PK, SK } = getWriteKey(write);
  return JSON.stringify([PK, SK]);
}

const isSameObjection = (one: Objection, other: Objection): boolean =>
  one.nominationId === other.nominationId && one.number === other.number;

async function buildObjectionWrites(
  table: WorkTable,
  objections: readonly Objection[],
  at: Instant,
): Promise<TableWrite[]> {
  const answers = await table.getMany(MailRecord, objections.map(objectionAnswerMailId).map(keys.mail));
  return [
    ...answers.map((answer) => buildBlankMailWrite({ ...answer, name: erasedName })),
    ...objections.map((one) => buildObjectorErasureWrite(one, at)),
  ];
}

/** An open objection keeps its author until she is answered, so that a nominee cannot erase who objected to him. */
function buildObjectorErasureWrite(objection: Objection, at: Instant): TableWrite {
  const { nominationId, number, answeredAt, erasureAskedAt = at } = objection;
  if (answeredAt !== undefined) return buildObjectionWrite(withoutObjector(objection));
  return { at: keys.objection(nominationId, number), set: { erasureAskedAt }, when: { answeredAt } };
}

async function buildAccountWrites(
  table: WorkTable,
  { email, person, unitIds, passkeys = [] }: Erasure,
  at: Instant,
): Promise<TableWrite[]> {
  const [stored, units] = await Promise.all([
    person && table.get(Person, keys.person(person.id)),
    table.getMany(Organisation, unitIds.map(keys.organisation)),
  ]);
  if (!stored || !hasAddress(stored, email)) return [];

  return [
    ...buildPasskeyRemovalWrites(passkeys, at),
    ...units.flatMap((unit) => buildUnitWrites(unit, stored)),
    ...buildEditedRowWrites({ people: [withoutContactData(stored)] }),
  ];
}

const hasAddress = (row: { readonly email: string }, email: string): boolean =>
  row.email.toLowerCase() === email.toLowerCase();

function buildUnitWrites(unit: Organisation, person: Person): TableWrite[] {
  const erased = withoutPhonesOf(unit, person);
  if (erased === unit) return [];
  const write = buildOrganisationWrite(withReplacedFacts(erased, unit, sha256Hex), unit.joining?.version);
  // A registry file leaves an edited unit alone, so it cannot restore the number.
  return [{ ...write, put: { ...write.put, keptHere: true } }];
}
