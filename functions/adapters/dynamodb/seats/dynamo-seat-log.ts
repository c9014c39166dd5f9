import { invalidateRequestCache } from "#functions/platform/request-cache.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { RegistryRows } from "#functions/ports/registry/registry.ts";
import type { Precondition } from "#functions/ports/registry/seat-log.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { RegistryImport } from "#schemas/registry/registry-sheet.ts";
import { Person, PersonRole } from "#schemas/registry/registry.ts";
import type { NewSeatEvent, SeatLogHead } from "#schemas/registry/seat-change.ts";
import {
  isDecidingRole,
  type LoggedSeat,
  loggedSeatKey,
  seatsInLog,
  serialiseSeats,
} from "#schemas/rules/registry/seat-log.rules.ts";
import { canonicalJson, chainEntries } from "#schemas/values/audit-chain.ts";
import type { FollowUpKind } from "#schemas/work/follow-up.ts";
import { sha256Hex, keys } from "../keys.ts";
import { buildFollowUpWrite } from "../messaging/dynamo-follow-ups.ts";
import { buildChainHeadWrite } from "../nominations/dynamo-pending-heads.ts";
import { buildRoleQuery, SeatListRow } from "../registry/registry-writes.ts";
import { applyPendingSheetParts } from "../registry/sheet-parts.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { loadSeatEvents, loadSeatLogHead, toEventKey } from "./seat-log-reads.ts";

/** A change of the registry, and the event that logs it. */
export type LoggedChange = {
  readonly event: NewSeatEvent;
  readonly writes: readonly TableWrite[];
  /** Logged just before `event`, for another change among the same writes. */
  readonly earlierEvent?: NewSeatEvent;
  /** Written with the event's number as its record. */
  readonly followUp?: FollowUpKind | undefined;
  /** A spreadsheet import that this event commits. Its rows are written afterwards. */
  readonly sheet?: Pick<RegistryImport, "id" | "provinces">;
};

/** The spreadsheet imports that may still have rows to write. */
type PendingImports = readonly NonNullable<LoggedChange["sheet"]>[];

/** Lists the spreadsheet imports that may still have rows to write. */
export const listImportIds = ({ sheet, sheets = [] }: SeatLogHead): string[] => [
  ...(sheet === undefined ? [] : [sheet]),
  ...sheets.map(({ id }) => id),
];

/**
 * Writes a registry change and its seat log event in one transaction. Changes are serialised: if another is logged
 * first, `change` runs again on fresh data and may throw. With `provinces` the change concerns only these, and does not
 * wait for the import of another.
 */
export async function writeWithSeatLog(
  table: WorkTable,
  change: () => Promise<LoggedChange>,
  precondition?: Precondition,
  provinces?: readonly string[],
): Promise<void> {
  // Set just before the write. If the log has not advanced since, the conflict is in the change itself and a retry
  // would not help.
  let logVersion: number | undefined;
  const hasLogMoved = async (): Promise<boolean> =>
    logVersion !== undefined && (await loadSeatLogHead(table)).version !== logVersion;

  const tryToWrite = async (): Promise<void> => {
    logVersion = undefined;
    const logHead = await loadSeatLogHead(table);
    const pendingImports = await finishRelatedImports(table, logHead, provinces);

    // Cached rows may be older than the log head, on which the write is conditional.
    invalidateRequestCache();
    await precondition?.();

    const logged = await change();
    const initialEvents = logHead.version === 0 ? [await buildInitialEvent(table, logged.event.at)] : [];

    logVersion = logHead.version;
    await table.write([...buildLogWrites(logHead, initialEvents, logged, pendingImports), ...logged.writes]);
  };
  await retryOnConflict(tryToWrite, { maxAttempts: 20, shouldRetry: hasLogMoved });
}

/** Finishes the imports that concern any of `provinces`, or all imports if it is undefined. Returns the others. */
async function finishRelatedImports(
  table: WorkTable,
  logHead: SeatLogHead,
  provinces: readonly string[] | undefined,
): Promise<PendingImports> {
  const unrelated = (logHead.sheets ?? []).filter((sheet) =>
    provinces?.every((province) => !sheet.provinces.includes(province)),
  );
  const relatedIds = listImportIds(logHead).filter((id) => !unrelated.some((sheet) => sheet.id === id));

  for (const id of relatedIds) await applyPendingSheetParts(table, id);
  return unrelated;
}

/** Builds the writes that append a change's event to the log, on condition that the log still ends at `logHead`. */
function buildLogWrites(
  { version, chainHead }: SeatLogHead,
  initialEvents: readonly NewSeatEvent[],
  { event, earlierEvent, followUp, sheet }: LoggedChange,
  pendingImports: PendingImports,
): TableWrite[] {
  const newEvents = [...initialEvents, ...(earlierEvent ? [earlierEvent] : []), event];
  const events = chainEntries({ eventCount: version, chainHead }, newEvents, sha256Hex);
  const last = events.at(-1);
  if (!last) throw new Error(`No event was chained to version ${version} of the seat log`);

  const sheets = sheet ? [...pendingImports, sheet] : pendingImports;
  const head = { version: last.number, chainHead: last.hash, ...(sheets.length > 0 && { sheets }) };
  return [
    { put: { ...keys.seatLogHead(), ...head }, when: version === 0 ? "absent" : { version } },
    ...events.map((chained): TableWrite => ({
      put: { ...toEventKey(chained), ...chained },
      when: "absent",
    })),
    buildChainHeadWrite({ kind: "seats", id: "seats", count: last.number, head: last.hash }),
    ...(followUp ? [buildFollowUpWrite({ kind: followUp, recordId: String(last.number), at: last.at })] : []),
  ];
}

/** Builds the log's first event, which records the deciding seats that existed before the log. */
export async function buildInitialEvent(table: WorkTable, at: Instant): Promise<NewSeatEvent> {
  const roles = await Promise.all(
    seatRules.deciding.map((role) => table.queryTracked(PersonRole, buildRoleQuery(role))),
  );
  const seats = serialiseSeats(await attachEmails(table, roles.flat(), []));
  return { kind: "begun", at, actor: { kind: "system" }, facts: { seats } };
}

/** Adds each holder's email address to the seats. `people` are about to be written and override the stored rows. */
async function attachEmails(
  table: WorkTable,
  roles: readonly PersonRole[],
  people: readonly Person[],
): Promise<LoggedSeat[]> {
  const missingIds = roles.map(({ personId }) => personId).filter((id) => !people.some((person) => person.id === id));
  const stored = await table.getMany(Person, [...new Set(missingIds)].map(keys.person));
  const candidates = [...people, ...stored];
  return roles.flatMap((role) => {
    const email = candidates.find(({ id }) => id === role.personId)?.email;
    return email === undefined ? [] : [{ ...role, email }];
  });
}

/** Adds to an edit's event the deciding seats whose terms or holders' addresses it writes. */
export async function withEditedSeats<Event extends { facts: object }>(
  table: WorkTable,
  event: Event,
  { people = [], roles = [] }: RegistryRows,
): Promise<Event> {
  const written = roles
    .filter(({ role }) => isDecidingRole(role))
    .flatMap((role) => {
      const email = people.find(({ id }) => id === role.personId)?.email;
      return email === undefined ? [] : [{ ...role, email }];
    });
  const isWritten = (seat: LoggedSeat) => written.some((one) => loggedSeatKey(one) === loggedSeatKey(seat));
  const readdressed = (await findSeatsWithNewEmail(table, people)).filter((seat) => !isWritten(seat));

  const seats = [...readdressed, ...written];
  return seats.length === 0 ? event : { ...event, facts: { ...event.facts, seats: serialiseSeats(seats) } };
}

/**
 * Finds the deciding seats in the log whose holders' email addresses differ in `people`, and returns them with the new
 * address.
 */
async function findSeatsWithNewEmail(table: WorkTable, people: readonly Person[]): Promise<LoggedSeat[]> {
  const ids = [...new Set(people.map(({ id }) => id))];
  const seats = (await table.getMany(SeatListRow, ids.map(keys.personSeats))).flat();
  // Avoid reading the log if possible: it also covers tens of thousands of officers.
  if (!seats.some(({ role }) => isDecidingRole(role))) return [];
  return seatsInLog(await loadSeatEvents(table)).flatMap((seat) => {
    const email = people.find(({ id }) => id === seat.personId)?.email;
    return email === undefined || email === seat.email ? [] : [{ ...seat, email }];
  });
}

/** So many ids of up to 80 characters fit in an item of 400 KB. Voters are not shown further changes. */
const maxReaddressed = 3_000;

/**
 * Builds the log event for importing a registry file: the deciding seats that it fills or whose holders' addresses
 * change. Returns undefined if it has no people or roles, or they match the last import.
 */
export async function buildImportEvent(
  table: WorkTable,
  { roles, people }: Pick<RegistryFile, "roles" | "people">,
  at: Instant,
): Promise<NewSeatEvent | undefined> {
  if (roles.length + people.length === 0) return undefined;

  const file = sha256Hex(canonicalJson({ roles, people }));
  const events = await loadSeatEvents(table);
  if (events.findLast(({ kind }) => kind === "loaded")?.facts.file === file) return undefined;

  const filled = roles.filter(({ role }) => isDecidingRole(role));
  const changedEmails = await findSeatsWithNewEmail(table, people);
  const seats = serialiseSeats([...changedEmails, ...(await attachEmails(table, filled, people))]);

  const readdressed = (await listReaddressedIds(table, people)).slice(0, maxReaddressed).join(" ");

  return {
    kind: "loaded",
    at,
    actor: { kind: "system" },
    facts: {
      file,
      roles: String(roles.length),
      people: String(people.length),
      seats,
      ...(readdressed !== "" && { readdressed }),
    },
  };
}

/** Lists the stored people whose email address differs in `people`. */
async function listReaddressedIds(table: WorkTable, people: readonly Person[]): Promise<string[]> {
  const newEmails = new Map(people.map(({ id, email }) => [id, email]));
  const stored = await table.getMany(Person, [...newEmails.keys()].map(keys.person));
  return stored.filter(({ id, email }) => newEmails.get(id) !== email).map(({ id }) => id);
}
