import type { Mandate, Succession } from "#schemas/ballots/ballot-box.ts";
import { absenceRules, type AbsenceRule, blocDeputyIs } from "#schemas/catalogue/votes/absence-rules.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import { type VoterIdentity, withSeatHolder } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundCandidates } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import type { SeatHandover } from "#schemas/votes/session-actions.ts";
import type { Candidate, Session, SessionSummary, SessionResult, Voter } from "#schemas/votes/session.ts";

/*
 * A session's electorate as fixed at opening. Since then a seat may have been handed over, and its holder may have
 * named a deputy for a round.
 */

type Electorate = { readonly electorate: readonly Voter[] };
type WithElectorate<Base extends Electorate> = Base & { readonly electorate: Voter[] };

/** Returns the session with each handed-over seat's voter replaced by its latest successor, in the same position. */
export function withSuccessors<Base extends Electorate>(
  session: Base,
  successions: readonly (VoterIdentity & Pick<Succession, "memberId">)[],
): WithElectorate<Base> {
  // `steps` bounds the recursion, since no chain is longer than the list of successions.
  const latestHolder = (voter: Voter, steps = successions.length): Voter => {
    const next = successions.find(({ memberId }) => memberId === voter.personId);
    return next && steps > 0 ? latestHolder(withSeatHolder(voter, next), steps - 1) : voter;
  };
  return { ...session, electorate: session.electorate.map((voter) => latestHolder(voter)) };
}

/** Returns the session with each deputy's recusals added to those of the member. */
export const withDeputyRecusals = <Base extends Electorate>(
  session: Base,
  mandates: readonly Pick<Mandate, "memberId" | "recusedFrom">[],
): WithElectorate<Base> => ({
  ...session,
  electorate: session.electorate.map((voter) => {
    const mandate = mandates.find(({ memberId }) => memberId === voter.personId);
    return mandate ? { ...voter, recusedFrom: mergeRecusals(voter, mandate) } : voter;
  }),
});

const mergeRecusals = (...people: readonly Pick<Voter, "recusedFrom">[]): string[] => [
  ...new Set(people.flatMap(({ recusedFrom }) => recusedFrom)),
];

/**
 * Returns the session with the electorate that a round was counted with: successors in their seats and deputies'
 * recusals applied.
 */
export const withCountedElectorate = <Base extends Electorate>(
  session: Base,
  { successions = [], mandates = [] }: Pick<SessionResult, "successions" | "mandates">,
): WithElectorate<Base> => withDeputyRecusals(withSuccessors(session, successions), mandates);

/** A seat handover, with the names of the new (`next`) and previous (`before`) holders. */
type HandoverSummary = {
  readonly memberId: string;
  readonly personId: string;
  readonly next: string;
  readonly before: string;
  readonly at: Instant;
};

/** Lists a session's seat handovers, oldest first, each with the previous holder's name. */
export const listSeatHandovers = ({
  passed = [],
  electorate,
}: Pick<Session, "passed" | "electorate">): HandoverSummary[] =>
  passed.map(({ memberId, personId, name, at }, index) => {
    const before = passed.slice(0, index).findLast((entry) => entry.memberId === memberId);
    const listedVoter = electorate.find((entry) => entry.personId === memberId);
    return {
      memberId,
      personId,
      next: name,
      at,
      before: (before ?? listedVoter)?.name ?? memberId,
    };
  });

/** Lists the last handover of each seat. */
export function listLatestHandovers({ passed = [] }: Pick<Session, "passed">): SeatHandover[] {
  return [...new Map(passed.map((handover) => [handover.memberId, handover])).values()];
}

/** Whether a seat was handed over since the last count. An earlier successor is invited to the round like any member. */
export function isHandoverOfRound({ results }: Pick<Session, "results">, { at }: SeatHandover): boolean {
  return at > (results.at(-1)?.countedAt ?? "");
}

/**
 * A seat's current voter (`member`) and a proposed successor or deputy (`next`), in the electorate of the current
 * round.
 */
type Substitution = {
  readonly session: Session;
  readonly member: Voter;
  readonly next: Pick<Voter, "personId" | "email" | "recusedFrom">;
  /** The round's deputies. */
  readonly mandates: readonly Pick<Mandate, "memberId" | "deputyId" | "email" | "recusedFrom">[];
};

/**
 * Why a seat's new holder cannot vote in the current round. `not-asked`: the seat was not invited to it. `one-hand`:
 * one person has handed over too many seats.
 */
export type SuccessionObstacle =
  | "is-member"
  | "is-deputy"
  | "not-asked"
  | "may-judge-nobody"
  | "not-secret"
  | "one-hand";

/**
 * Returns why a seat's new holder cannot vote in the current round, or undefined if they can. Ensures that no one votes
 * twice, that the number of invited members and so the quorum is unchanged, and that every nominee keeps enough voters
 * for a secret vote.
 */
export function findSuccessionObstacle(
  substitution: Substitution,
): Exclude<SuccessionObstacle, "one-hand"> | undefined {
  const { session, member, next, mandates } = substitution;
  const otherVoters = session.electorate.filter(({ personId }) => personId !== member.personId);
  if (otherVoters.some((voter) => isSamePerson(voter, next))) return "is-member";
  const others = mandates.filter(({ memberId }) => memberId !== member.personId);
  if (others.some(({ deputyId, email }) => isSamePerson({ personId: deputyId, email }, next))) {
    return "is-deputy";
  }
  const candidates = roundCandidates(session, session.round);
  const votableBy = ({ recusedFrom }: Pick<Voter, "recusedFrom">) =>
    candidates.filter(({ nominationId }) => !recusedFrom.includes(nominationId));
  if (votableBy(member).length === 0) return "not-asked";
  if (votableBy(next).length === 0) return "may-judge-nobody";
  const seated = session.electorate.map((voter) =>
    voter.personId === member.personId ? { ...voter, recusedFrom: next.recusedFrom } : voter,
  );
  const { electorate } = withDeputyRecusals({ electorate: seated }, others);
  const lost = votableBy(member).filter((candidate) => !votableBy(next).includes(candidate));
  return lost.some((candidate) => hasTooFewVoters(candidate, electorate)) ? "not-secret" : undefined;
}

const isSamePerson = (a: Pick<Voter, "personId" | "email">, b: Pick<Voter, "personId" | "email">): boolean =>
  a.personId === b.personId || a.email.toLowerCase() === b.email.toLowerCase();

const hasTooFewVoters = ({ nominationId }: Candidate, electorate: readonly Pick<Voter, "recusedFrom">[]): boolean =>
  electorate.filter(({ recusedFrom }) => !recusedFrom.includes(nominationId)).length < sessionRules.minVotersForSecrecy;

/**
 * Whether one person has handed over so many of a session's seats, including this one, that the new holders could
 * decide the vote. Uses only the session record, so it does not depend on who has voted.
 */
export function exceedsHandoverLimit(
  { electorate, passed = [] }: Pick<Session, "electorate" | "passed">,
  { by, memberId }: Pick<SeatHandover, "by" | "memberId">,
): boolean {
  const seats = new Set(passed.filter((handover) => handover.by === by).map((handover) => handover.memberId));
  return 2 * ([...seats].indexOf(memberId) + 1) >= electorate.length;
}

/** Why a person cannot be a member's deputy. */
export type DeputyObstacle = "is-yourself" | "not-registered" | Exclude<SuccessionObstacle, "not-asked" | "one-hand">;

/**
 * Returns why a person cannot be a member's deputy, or undefined if they can. The rules for successors apply, with the
 * recusals of both. `isRegistered` means that the person holds a seat at the member's organisation.
 */
export function findDeputyObstacle(
  { session, member, next, mandates }: Substitution,
  isRegistered: boolean,
): DeputyObstacle | undefined {
  if (isSamePerson(member, next)) return "is-yourself";
  const deputy = { ...next, recusedFrom: mergeRecusals(member, next) };
  const obstacle = findSuccessionObstacle({ session, member, next: deputy, mandates });
  if (obstacle === "is-member") return obstacle;
  if (absenceRuleFor(session).deputies === "registered" && !isRegistered) return "not-registered";
  return obstacle === "not-asked" ? "may-judge-nobody" : obstacle;
}

/** Returns the rule on deputies and written opinions in force for a session's body on its opening day. */
export function absenceRuleFor({
  allianceId,
  body,
  opensAt,
}: Pick<SessionSummary, "allianceId" | "body" | "opensAt">): AbsenceRule {
  const bodyRules = absenceRules.filter((rule) => rule.body === body);
  const rule = bodyRules.find((dated) => isInForce(dated, toLocalDate(opensAt))) ?? bodyRules.at(0);
  if (!rule) throw new Error(`No absence rule is defined for body ${body}`);
  return allianceId === undefined ? rule : { ...rule, deputyIs: blocDeputyIs };
}
