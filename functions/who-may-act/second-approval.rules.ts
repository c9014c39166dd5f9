import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { Person, PersonRole, RoleName, SeatHolder } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { mayBeSamePerson, shareMailbox } from "#schemas/rules/registry/same-person.rules.ts";
import { isHeadSeat } from "#schemas/rules/registry/seat-log.rules.ts";

/** The parts of a proposal that determine who may approve it. `from` and `to` may not be known yet. */
export type ProposalParties = Pick<Proposal, "seat" | "by"> &
  Partial<Pick<Proposal, "at" | "corrects" | "expires" | "from" | "refuses" | "renewal" | "standsIn" | "to">>;

/** The role holders from whom second approvers are chosen. */
type ApproverPool = {
  readonly holders: readonly SeatHolder[];
  readonly overseers: readonly SeatHolder[];
  /** Fallback when no one else is eligible: the chairman and the council chair, and after them the desk. */
  readonly heads: readonly SeatHolder[];
  /** Asked once a proposal has passed its date unanswered. */
  readonly afterLapse: readonly SeatHolder[];
  /** The proposer's record, and those of all who decide or vote: one person may have several. */
  readonly accounts: readonly Person[];
  /** Who is chairman or council chair in their own right, under whichever role they are asked. */
  readonly headIds: readonly string[];
};

/**
 * Returns who may give the second approval for a change to a decision-making or voting seat: the outgoing holder,
 * another holder, another administrator and, for voting seats, the desk. Excludes the recipient under any account, and
 * anyone who is not independent of the proposer, even the outgoing holder.
 */
export function selectSecondApprovers(
  parties: ProposalParties,
  { holders, overseers, heads, afterLapse, accounts, headIds }: ApproverPool,
  at: Instant,
): SeatHolder[] {
  const accountsOf = (one: Pick<Person, "email" | "name">) =>
    accounts.filter((account) => mayBeSamePerson(account, one));
  const proposers = [{ ...parties.by, id: parties.by.personId }, ...accountsOf(parties.by)];
  const isLinkedToProposer = ({ person }: SeatHolder) =>
    [person, ...accountsOf(person)].some((account) =>
      proposers.some((proposer) => !areIndependent(proposer, account, at)),
    );

  const leaving = holders.filter((candidate) => candidate.person.id === parties.from && !isLinkedToProposer(candidate));
  const withoutRecipient = (approvers: readonly SeatHolder[]) =>
    uniqueByPerson(approvers.filter((other) => !isRecipient(other.person, parties, headIds)));
  const others = [...holders, ...overseers, ...afterLapse].filter((candidate) => !isLinkedToProposer(candidate));
  const approvers = withoutRecipient([...leaving, ...others]);

  // In a correction, the stored address may be the mistake, so its owner might never answer and cannot be the only
  // approver. The same holds for the absent holders for whom a stand-in is proposed.
  const mayBeAway = parties.standsIn ? holders : parties.corrects && leaving;
  const reachable = mayBeAway ? withoutRecipient(others.filter((other) => !mayBeAway.includes(other))) : approvers;
  return reachable.length > 0
    ? approvers
    : withoutRecipient([...approvers, ...heads.filter((head) => !isLinkedToProposer(head))]);
}

/** The outgoing holder and a head are asked even if the recipient has their name, since that may be an impersonator. */
function isRecipient(person: Person, { to, from }: ProposalParties, headIds: readonly string[]): boolean {
  if (to === undefined || person.id === from) return false;
  if (to.personId === person.id) return true;

  return headIds.includes(person.id) ? shareMailbox(to, person) : mayBeSamePerson(to, person);
}

export const isHeadInOwnRight = ({ role }: SeatHolder): boolean => isHeadSeat(role) && !role.isStandIn;

/**
 * Whether the desk approves when nobody else may. Without it, a sole administrator could never appoint the first
 * chairman after the initial setup. It never overrules a head who is only affiliated. A stand-in counts as a head
 * except for an appointment, or nobody could approve her as the successor.
 */
export function mayDeskApprove({ seat, by, from, to }: ProposalParties, holders: readonly SeatHolder[]): boolean {
  const isAppointment = to !== undefined && from === undefined;
  const heads = holders.filter((holder) => (isAppointment ? isHeadInOwnRight(holder) : isHeadSeat(holder.role)));
  const isHeldByHead = heads.some(({ role }) => role.role === seat.role);
  return !isHeldByHead || heads.every(({ person }) => person.id === by.personId);
}

/** The roles that are asked in addition once a proposal has been renewed. */
export const rolesAskedAfterLapse = {
  allowed: [],
  heads: seatRules.heads,
  council: [...seatRules.heads, "council-member"],
} as const satisfies Record<NonNullable<Proposal["renewal"]>, readonly RoleName[]>;

/**
 * Returns whether a person is still setting up a new system and may fill seats without approval: no one else has ever
 * held a decision-making seat, except people whom this person appointed recently.
 */
export const isInitialSetup = (decidingTerms: readonly PersonRole[], personId: string, today: LocalDate): boolean =>
  decidingTerms.every(
    (role) =>
      role.personId === personId || (role.givenBy?.includes(personId) === true && isRecentAppointment(role, today)),
  );

const isRecentAppointment = ({ from }: PersonRole, today: LocalDate): boolean =>
  Date.parse(today) - Date.parse(from) < seatRules.coolingOffDays * 86_400_000;

const uniqueByPerson = (approvers: readonly SeatHolder[]): SeatHolder[] =>
  approvers.filter(({ person }, index) => approvers.findIndex((other) => other.person.id === person.id) === index);

/**
 * State of a registry proposal. `overtaken`: its purpose was met another way. `changed`: something that it shows has
 * changed. `lastAdministrator`: approving it would leave a day without an administrator.
 */
export type ProposalState =
  | "waiting"
  | "agreed"
  | "refused"
  | "withdrawn"
  | "lapsed"
  | "overtaken"
  | "changed"
  | "lastAdministrator";
