import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { MailRecord } from "#schemas/messaging/mail.ts";
import { Person } from "#schemas/registry/registry.ts";
import { Proposal } from "#schemas/registry/seat-change.ts";
import { eraseIfAddress, toErasedAddress } from "#schemas/values/erased.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import { buildMailItem } from "../messaging/mail-outbox.ts";
import { loadSeatEvents } from "../seats/seat-log-reads.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

const CopyRow = z.looseObject({ PK: z.string(), SK: z.string(), personId: z.string().optional() });
type CopyRow = z.infer<typeof CopyRow>;

/** The index lags, so an erasure may miss a copy that was written in the last second. */
export const listCopies = (table: WorkTable, email: string): Promise<CopyRow[]> =>
  table.queryAllLagging(CopyRow, {
    index: "byQueue",
    partition: indexPartitions.queueOfAddress(email),
    isRechecked: true,
  });

export const isObjectionRow = ({ SK }: CopyRow): boolean => SK.startsWith("OBJECTION#");

/**
 * Builds the writes that blank the links, web sessions and email records of an address, and for a person with an
 * account also those of former addresses, and their answered proposals.
 */
export async function buildCopyWrites(
  table: WorkTable,
  email: string,
  person: Person | undefined,
  keptMailIds: readonly string[],
): Promise<TableWrite[]> {
  const events = person ? await loadSeatEvents(table) : [];
  const formerAddresses = events.flatMap(({ kind, facts }) =>
    kind === "corrected" && facts.person === person?.id ? (facts.fromEmail ?? []) : [],
  );
  const proposalIds = new Set(events.flatMap(({ facts }) => facts.proposal ?? []));
  const [current, former, proposals] = await Promise.all([
    listCopies(table, email),
    mapInBatches([...new Set(formerAddresses)], (address) => listCopies(table, address)),
    table.getMany(Proposal, [...proposalIds].map(keys.seatProposal)),
  ]);

  // An address may have belonged to another account before or since.
  const ownerIds = new Set(current.flatMap(({ personId }) => personId ?? []));
  const owners = await table.getMany(Person, [...ownerIds].map(keys.person));
  const isOthers = ({ personId }: CopyRow) => personId !== person?.id && owners.some(({ id }) => id === personId);
  const rows = [
    ...current.filter((row) => !isOthers(row)),
    ...former.flat().filter(({ personId }) => personId === person?.id),
  ].filter((row) => !isObjectionRow(row) && !keptMailIds.some((id) => keys.mail(id).PK === row.PK));

  return [
    ...new Map(rows.map((row) => [row.PK, buildBlankWrite(row)])).values(),
    ...proposals.flatMap((proposal) => (person ? buildBlankProposalWrites(proposal, person.id) : [])),
  ];
}

/** A link's or session's signature covers its address, so the blanked row opens nothing. */
function buildBlankWrite(row: CopyRow): TableWrite {
  if (row.SK === "MAIL") return buildBlankMailWrite(MailRecord.parse(row));
  const { queuePK, queueSK, holderPK, holderSK, ...fields } = row;
  const email = toErasedAddress(row.personId ?? "unknown");
  return { put: { ...fields, email, ...(row.SK === "LINK" && { void: "address-changed" }) } };
}

export function buildBlankMailWrite({ waiting: _waiting, name, state, ...record }: MailRecord): TableWrite {
  const ended = state === "pending" ? "dropped" : state;
  return { put: buildMailItem({ ...record, name: eraseIfAddress(name), state: ended }) };
}

function buildBlankProposalWrites({ id, to, by, corrects, phone }: Proposal, personId: string): TableWrite[] {
  const blank = <Party extends { readonly name: string }>(party: Party) => ({
    ...party,
    name: eraseIfAddress(party.name),
    email: toErasedAddress(personId),
  });
  const set = {
    ...(to.personId === personId && { to: blank(to) }),
    ...(to.personId === personId && corrects && { corrects: blank(corrects) }),
    ...(to.personId === personId && phone !== undefined && { phone: "" }),
    ...(by.personId === personId && { by: blank(by) }),
  };
  return Object.keys(set).length > 0 ? [{ at: keys.seatProposal(id), set, when: "present" }] : [];
}
