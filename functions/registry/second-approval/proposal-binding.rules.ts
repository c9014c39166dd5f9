import type { Organisation, Person } from "#schemas/registry/registry.ts";
import type { SeatEvent, Proposal } from "#schemas/registry/seat-change.ts";
import { traitsOf } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { isGuardedSeat } from "#schemas/rules/registry/seat-log.rules.ts";

type LogEntry = Pick<SeatEvent, "actor" | "at" | "facts" | "kind">;

/** The registry's current records of everything that a proposal names. */
type CurrentRecords = {
  /** The proposer, the outgoing holder and the recipient, if they are in the registry. */
  readonly people: readonly Person[];
  /** The person who signs in with the proposed address. */
  readonly addressOwner: Person | undefined;
  /** The alliances of a merger. */
  readonly alliances: readonly Organisation[];
  /** The latest seat log entries, reaching back to the proposal. */
  readonly log: readonly LogEntry[];
};

export const isProposalLogEntry = ({ id }: Proposal, { kind, facts }: LogEntry): boolean =>
  kind === "proposed" && facts.proposal === id;

/**
 * Returns whether anything that a proposal shows to its approvers has changed since it was made. The log catches a
 * change that was reverted; the records catch one made by a registry file. Only fields that every release stored are
 * used.
 */
export function haveProposalDetailsChanged(proposal: Proposal, current: CurrentRecords): boolean {
  const { log } = current;
  const position = log.findIndex((entry) => isProposalLogEntry(proposal, entry));
  const since = position < 0 ? log.filter(({ at }) => at >= proposal.at) : log.slice(position + 1);
  return (
    peopleDiffer(proposal, current, log[position]?.facts.fromName) ||
    alliancesDiffer(proposal, current.alliances) ||
    since.some((entry) => affects(proposal, entry) || endsSeatOf(log[position]?.actor, entry))
  );
}

function peopleDiffer(
  { by, corrects, from, to }: Proposal,
  { people, addressOwner }: CurrentRecords,
  leaverName: string | undefined,
): boolean {
  const differs = (id: string | undefined, shown: { name: string; email?: string }) =>
    people.some(
      (person) => person.id === id && (person.name !== shown.name || person.email !== (shown.email ?? person.email)),
    );
  return (
    differs(by.personId, by) ||
    differs(to.personId, corrects ?? to) ||
    (leaverName !== undefined && differs(from, { name: leaverName })) ||
    (addressOwner !== undefined && addressOwner.id !== to.personId)
  );
}

const alliancesDiffer = ({ merges }: Proposal, alliances: readonly Organisation[]): boolean =>
  merges !== undefined &&
  alliances.some(({ id, name, from }) =>
    id === merges.heir.id
      ? merges.undone === true && (name !== merges.heir.name || from !== merges.heir.from)
      : !merges.before.includes(name),
  );

/** A proposal has the authority of the seat in which it was made, and ends with it. */
const endsSeatOf = (proposer: LogEntry["actor"] | undefined, { kind, facts }: LogEntry): boolean =>
  (kind === "passed" || kind === "ended") &&
  proposer?.kind === "person" &&
  facts.from === proposer.personId &&
  facts.organisation === proposer.organisationId &&
  facts.role?.split(" ").includes(proposer.role) === true;

function affects(proposal: Proposal, entry: LogEntry): boolean {
  const { by, from, seat, to } = proposal;
  const { kind, facts } = entry;
  if (kind === "corrected" && facts.person !== undefined)
    return [by.personId, to.personId, from].includes(facts.person);
  if (!traitsOf(proposal).isAboutSeat) return false;
  if (kind === "corrected") return facts.organisation === seat.organisationId;

  const isSeatChange = kind === "appointed" || kind === "passed" || kind === "ended";
  return isSeatChange && isAffectedBySeatChange(proposal, entry);
}

function isAffectedBySeatChange({ corrects, ends, from, removes, seat, to }: Proposal, { facts }: LogEntry): boolean {
  const sameOrganisation = facts.organisation === seat.organisationId;
  const roles = facts.role?.split(" ") ?? [];
  const sameRole = roles.includes(seat.role);
  const holderHasLeft = sameRole && sameOrganisation && from !== undefined && facts.from === from;
  if (holderHasLeft) return true;

  const toRecipient = facts.to === to.personId;
  // The approver was shown one seat, but the address or the passkeys now protect another too.
  if (corrects ?? removes) return toRecipient && roles.some((role) => isGuardedSeat({ role }));
  if (ends !== undefined || !sameRole) return false;

  // An alliance has one voter, so a vacancy can be filled only once.
  const vacancyFilled = seat.role === "cluster-voter" && sameOrganisation && from === undefined;
  return toRecipient || vacancyFilled;
}
