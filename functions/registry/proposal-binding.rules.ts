import type { Organisation, Person } from "../../schemas/registry.ts";
import type { SeatEvent, SeatProposal } from "../../schemas/seat-change.ts";
import { isGuarded } from "../../schemas/rules/seat-log.rules.ts";

type LogEntry = Pick<SeatEvent, "at" | "facts" | "kind">;

/** The registry's current records of everything that a proposal names. */
type CurrentRecords = {
  /** The proposer, the leaver and the recipient, as far as they are on record. */
  readonly people: readonly Person[];
  /** The person who signs in with the proposed address. */
  readonly addressOwner: Person | undefined;
  /** The alliances of a merger. */
  readonly alliances: readonly Organisation[];
  /** The end of the seat log, reaching back to the proposal. */
  readonly log: readonly LogEntry[];
};

/** Whether a log entry records that this proposal was made. */
export const isEntryOf = ({ id }: SeatProposal, { kind, facts }: LogEntry): boolean =>
  kind === "proposed" && facts["proposal"] === id;

/**
 * Whether anything that a proposal shows to its approvers has changed since it was made. The log catches a change
 * that was reverted; the records catch one made by a registry file. Only fields that every release stored are used.
 */
export const hasChanged = (proposal: SeatProposal, current: CurrentRecords): boolean => {
  const { log } = current;
  const position = log.findIndex((entry) => isEntryOf(proposal, entry));
  const since = position < 0 ? log.filter(({ at }) => at >= proposal.at) : log.slice(position + 1);
  return (
    peopleDiffer(proposal, current, log[position]?.facts["fromName"]) ||
    alliancesDiffer(proposal, current.alliances) ||
    since.some((entry) => affects(proposal, entry))
  );
};

const peopleDiffer = (
  { by, corrects, from, to }: SeatProposal,
  { people, addressOwner }: CurrentRecords,
  leaverName: string | undefined,
): boolean => {
  const differs = (id: string | undefined, shown: { name: string; email?: string }) =>
    people.some(
      (person) =>
        person.id === id &&
        (person.name !== shown.name || person.email !== (shown.email ?? person.email)),
    );
  return (
    differs(by.personId, by) ||
    differs(to.personId, corrects ?? to) ||
    (leaverName !== undefined && differs(from, { name: leaverName })) ||
    (addressOwner !== undefined && addressOwner.id !== to.personId)
  );
};

const alliancesDiffer = ({ merges }: SeatProposal, alliances: readonly Organisation[]): boolean =>
  merges !== undefined &&
  alliances.some(({ id, name, from }) =>
    id === merges.heir.id
      ? merges.undone === true && (name !== merges.heir.name || from !== merges.heir.from)
      : !merges.before.includes(name),
  );

const affects = (proposal: SeatProposal, { kind, facts }: LogEntry): boolean => {
  const { by, corrects, ends, from, merges, regulates, removes, seat, to } = proposal;
  if (kind === "corrected" && facts["person"] !== undefined)
    return [by.personId, to.personId, from].includes(facts["person"]);
  if (merges ?? regulates) return false;
  const sameBody = facts["organisation"] === seat.organisationId;
  if (kind === "corrected") return sameBody;
  if (kind !== "appointed" && kind !== "passed" && kind !== "ended") return false;

  const roles = facts["role"]?.split(" ") ?? [];
  const sameRole = roles.includes(seat.role);
  if (sameRole && sameBody && from !== undefined && facts["from"] === from) return true;
  const toRecipient = facts["to"] === to.personId;
  // The approver was told of one seat, but the address or the passkeys now guard another too.
  if (corrects ?? removes) return toRecipient && roles.some((role) => isGuarded({ role }));
  if (ends !== undefined || !sameRole) return false;
  // An alliance has one voter, so a vacancy can be filled only once.
  const vacancyFilled = seat.role === "cluster-voter" && sameBody && from === undefined;
  return toRecipient || vacancyFilled;
};
