import { seatRules } from "../../../schemas/catalogue/seat-rules.ts";
import { mayBeSamePerson } from "../../platform/pure/people/same-person.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Person, PersonRole } from "../../../schemas/registry/registry.ts";
import type { SeatEvent, SeatProposal } from "../../../schemas/registry/seat-change.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";

type Holder = { readonly person: Person; readonly role: PersonRole };

/**
 * The parts of a proposal that determine who may approve it. `from` and `to` may not be known yet.
 */
export type ProposalParties = Pick<SeatProposal, "seat" | "by"> &
  Partial<Pick<SeatProposal, "corrects" | "from" | "standsIn" | "to">>;

/** The role holders from whom second approvers are chosen. */
type ApproverPool = {
  readonly holders: readonly Holder[];
  readonly administrators: readonly Holder[];
  /** Fallback when no one else is eligible: the chairman and the council chair. */
  readonly heads: readonly Holder[];
  /**
   * All holders of decision-making or voting seats. A recent appointment to any of them can
   * disqualify an approver.
   */
  readonly guarded: readonly Holder[];
};

/**
 * Returns who may give the second approval for a change to a decision-making or voting seat: the
 * outgoing holder, another holder, another administrator and, for voting seats, the desk. Excludes
 * the proposer and the recipient under any seat or account. Also excludes anyone who recently
 * appointed, or was appointed by, the proposer, even the outgoing holder.
 */
export const selectSecondApprovers = (
  parties: ProposalParties,
  { holders, administrators, heads, guarded }: ApproverPool,
  today: LocalDate,
): Holder[] => {
  const allHolders = [...administrators, ...holders, ...guarded];
  const proposers = accountsOf(parties.by, allHolders);
  const proposerIds = [parties.by.personId, ...proposers.map(({ person }) => person.id)];
  const isLinkedToProposer = (candidate: Holder) => {
    const accounts = accountsOf(candidate.person, allHolders);
    const candidateIds = accounts.map(({ person }) => person.id);
    return (
      accounts.some((account) => wasRecentlyAppointedBy(account, proposerIds, today)) ||
      proposers.some((proposer) => wasRecentlyAppointedBy(proposer, candidateIds, today))
    );
  };
  const leaving = holders.filter(
    (candidate) => candidate.person.id === parties.from && !isLinkedToProposer(candidate),
  );
  const keepIndependent = (approvers: readonly Holder[]) =>
    uniqueByPerson(approvers.filter((other) => isIndependent(other, parties)));
  const others = [...holders, ...administrators].filter(
    (candidate) => !isLinkedToProposer(candidate),
  );
  const approvers = keepIndependent([...leaving, ...others]);
  // In a correction, the stored address may be the mistake, so its owner might never answer and
  // cannot be the only approver.
  // The same holds for the absent holders for whom a stand-in is proposed.
  const mayBeAway = parties.standsIn ? holders : parties.corrects && leaving;
  const reachable = mayBeAway
    ? keepIndependent(others.filter((other) => !mayBeAway.includes(other)))
    : approvers;
  return reachable.length > 0
    ? approvers
    : keepIndependent([...approvers, ...heads.filter((head) => !isLinkedToProposer(head))]);
};

/**
 * Returns each approved change of a holder's address as a term given by its proposer, because the
 * new mailbox may be another person's. Holders who proposed the change, or approved it under an
 * unchanged name, have vouched for the mailbox.
 */
export const addressChangesAsTerms = (
  holders: readonly Holder[],
  log: readonly Pick<SeatEvent, "actor" | "at" | "facts" | "kind">[],
): Holder[] =>
  log.flatMap(({ kind, at, actor, facts }) => {
    const { person: personId, proposal, email, fromEmail, fromName, toName } = facts;
    if (kind !== "corrected" || proposal === undefined || email === fromEmail) return [];
    const holder = holders.find(({ person }) => person.id === personId);
    const proposer = log.find(
      (entry) => entry.kind === "proposed" && entry.facts["proposal"] === proposal,
    )?.actor;
    if (!holder || proposer?.kind !== "person" || proposer.personId === personId) return [];
    if (actor.kind === "person" && actor.personId === personId && fromName === toName) return [];
    const role = { ...holder.role, from: toLocalDate(at), givenBy: [proposer.personId] };
    return [{ ...holder, role }];
  });

/**
 * Returns whether a holder is neither the proposer nor the recipient. The outgoing holder is asked
 * even if the recipient has the same name, since that may be an impersonator.
 */
const isIndependent = ({ person }: Holder, { by, to, from }: ProposalParties): boolean =>
  [by, ...(to && person.id !== from ? [to] : [])].every(
    (other) => other.personId !== person.id && !mayBeSamePerson(other, person),
  );

/** Returns all seats that appear to belong to one person, across accounts. */
const accountsOf = (
  other: Pick<Person, "name" | "email">,
  allHolders: readonly Holder[],
): readonly Holder[] => allHolders.filter(({ person }) => mayBeSamePerson(person, other));

/**
 * Returns whether a person is still setting up a new system and may fill seats without approval: no
 * one else has ever held a decision-making seat, except people whom this person appointed recently.
 */
export const isInitialSetup = (
  decidingTerms: readonly PersonRole[],
  personId: string,
  today: LocalDate,
): boolean =>
  decidingTerms.every(
    (role) =>
      role.personId === personId ||
      (role.givenBy?.includes(personId) === true && isRecentAppointment(role, today)),
  );

const wasRecentlyAppointedBy = (
  { role }: Holder,
  byIds: readonly string[],
  today: LocalDate,
): boolean =>
  byIds.some((id) => role.givenBy?.includes(id) === true) && isRecentAppointment(role, today);

const isRecentAppointment = ({ from }: PersonRole, today: LocalDate): boolean =>
  Date.parse(today) - Date.parse(from) < seatRules.coolingOffDays * 86_400_000;

const uniqueByPerson = (approvers: readonly Holder[]): Holder[] =>
  approvers.filter(
    ({ person }, index) => approvers.findIndex((other) => other.person.id === person.id) === index,
  );

/**
 * State of a registry proposal. `overtaken`: its purpose was met another way. `changed`: something
 * that it shows has changed. `lastAdministrator`: approving it would leave a day without an
 * administrator.
 */
export type ProposalState =
  | "waiting"
  | "agreed"
  | "refused"
  | "lapsed"
  | "overtaken"
  | "changed"
  | "lastAdministrator";
