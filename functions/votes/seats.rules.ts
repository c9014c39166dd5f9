import type { Mandate, Succession } from "../../schemas/ballots/ballot-box.ts";
import { absenceRules, type AbsenceRule } from "../../schemas/catalogue/absence-rules.ts";
import { sessionRules } from "../../schemas/catalogue/session-rules.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { SeatPassing } from "../../schemas/session-acts.ts";
import type {
  Candidate,
  Session,
  SessionHead,
  SessionResult,
  Voter,
} from "../../schemas/session.ts";
import { dayOf, inForce } from "../../schemas/values/dates.ts";
import { candidatesOf } from "../../schemas/rules/rounds.rules.ts";
import { type Holder, heldBy } from "../../schemas/rules/current-voters.rules.ts";

/*
 * A seat of a session, and who answers for it. The list names the members; since it was fixed a seat
 * may have been taken over, and whoever holds it may have named a deputy for a round.
 */

type Electorate = { readonly electorate: readonly Voter[] };
type Seated<Listed extends Electorate> = Listed & { readonly electorate: Voter[] };

/** An electorate in which every seat that was taken over has its last voter, at the same place. */
export const withSuccessors = <Listed extends Electorate>(
  session: Listed,
  successions: readonly (Holder & Pick<Succession, "memberId">)[],
): Seated<Listed> => {
  // No chain is longer than there are successions.
  const lastOf = (voter: Voter, steps = successions.length): Voter => {
    const next = successions.find(({ memberId }) => memberId === voter.personId);
    return next && steps > 0 ? lastOf(heldBy(voter, next), steps - 1) : voter;
  };
  return { ...session, electorate: session.electorate.map((voter) => lastOf(voter)) };
};

/** An electorate in which whoever has a deputy is also recused from what the deputy may not judge. */
export const withDeputies = <Listed extends Electorate>(
  session: Listed,
  mandates: readonly Pick<Mandate, "memberId" | "recusedFrom">[],
): Seated<Listed> => ({
  ...session,
  electorate: session.electorate.map((voter) => {
    const mandate = mandates.find(({ memberId }) => memberId === voter.personId);
    return mandate ? { ...voter, recusedFrom: both(voter, mandate) } : voter;
  }),
});

const both = (...people: readonly Pick<Voter, "recusedFrom">[]): string[] => [
  ...new Set(people.flatMap(({ recusedFrom }) => recusedFrom)),
];

/** The members as a round counted them: seats that were taken over, deputies and their recusals. */
export const asCounted = <Listed extends Electorate>(
  session: Listed,
  { successions = [], mandates = [] }: Pick<SessionResult, "successions" | "mandates">,
): Seated<Listed> => withDeputies(withSuccessors(session, successions), mandates);

/** A seat that went from one person to the next, by their names. */
type Passing = {
  readonly memberId: string;
  readonly personId: string;
  readonly next: string;
  readonly before: string;
  readonly at: Instant;
};

/** Every passing of a seat of a session, oldest first, each with who held the seat before. */
export const passingsOf = ({
  passed = [],
  electorate,
}: Pick<Session, "passed" | "electorate">): Passing[] =>
  passed.map(({ memberId, personId, name, at }, index) => {
    const before = passed.slice(0, index).findLast((one) => one.memberId === memberId);
    const listed = electorate.find((one) => one.personId === memberId);
    return { memberId, personId, next: name, at, before: (before ?? listed)?.name ?? memberId };
  });

/** A seat and somebody who would answer for it, in the electorate as it votes in the open round. */
type Answering = {
  readonly session: Session;
  readonly member: Voter;
  readonly next: Pick<Voter, "personId" | "email" | "recusedFrom">;
  /** The deputies of the round. */
  readonly mandates: readonly Pick<Mandate, "memberId" | "deputyId" | "email" | "recusedFrom">[];
};

/** What may keep the next holder of a seat from voting for it in the open round. */
const keptReasons = [
  "is-member",
  "is-deputy",
  "not-asked",
  "may-judge-nobody",
  "not-secret",
  "one-hand",
] as const;
export type NotSucceeding = (typeof keptReasons)[number];

/**
 * Why a seat keeps its voter; nothing when the next holder may vote for it. Nobody votes twice, the
 * members who are asked stay as many, so that the quorum stays, and no nominee is left with so few
 * voters that a result tells who voted how.
 */
export const mayNotSucceed = (
  answering: Answering,
): Exclude<NotSucceeding, "one-hand"> | undefined => {
  const { session, member, next, mandates } = answering;
  const rest = session.electorate.filter(({ personId }) => personId !== member.personId);
  if (rest.some((voter) => same(voter, next))) return "is-member";
  const others = mandates.filter(({ memberId }) => memberId !== member.personId);
  if (others.some(({ deputyId, email }) => same({ personId: deputyId, email }, next))) {
    return "is-deputy";
  }
  const candidates = candidatesOf(session, session.round);
  const judgedBy = ({ recusedFrom }: Pick<Voter, "recusedFrom">) =>
    candidates.filter(({ nominationId }) => !recusedFrom.includes(nominationId));
  if (judgedBy(member).length === 0) return "not-asked";
  if (judgedBy(next).length === 0) return "may-judge-nobody";
  const seated = session.electorate.map((voter) =>
    voter.personId === member.personId ? { ...voter, recusedFrom: next.recusedFrom } : voter,
  );
  const { electorate } = withDeputies({ electorate: seated }, others);
  const lost = judgedBy(member).filter((candidate) => !judgedBy(next).includes(candidate));
  return lost.some((candidate) => tellsWhoVoted(candidate, electorate)) ? "not-secret" : undefined;
};

const same = (
  one: Pick<Voter, "personId" | "email">,
  other: Pick<Voter, "personId" | "email">,
): boolean =>
  one.personId === other.personId || one.email.toLowerCase() === other.email.toLowerCase();

const tellsWhoVoted = (
  { nominationId }: Candidate,
  electorate: readonly Pick<Voter, "recusedFrom">[],
): boolean =>
  electorate.filter(({ recusedFrom }) => !recusedFrom.includes(nominationId)).length <
  sessionRules.leastSecret;

/**
 * Whether one person has passed on so many seats of a session, this one included, that their new holders
 * could decide the vote. Judged by the record alone, which is the same whoever has voted.
 */
export const isOneHand = (
  { electorate, passed = [] }: Pick<Session, "electorate" | "passed">,
  { by, memberId }: Pick<SeatPassing, "by" | "memberId">,
): boolean => {
  const seats = new Set(passed.filter((one) => one.by === by).map((one) => one.memberId));
  return 2 * ([...seats].indexOf(memberId) + 1) >= electorate.length;
};

/** Why somebody cannot be a member's deputy. */
export type NotStandingIn =
  | "is-yourself"
  | "not-registered"
  | Exclude<NotSucceeding, "not-asked" | "one-hand">;

/**
 * Why somebody may not stand in for a member; nothing when they may. What holds for a successor holds
 * for a deputy, who judges only those whom the member may judge too. `registered`: holds a seat at
 * the member's own body.
 */
export const mayNotStandIn = (
  { session, member, next, mandates }: Answering,
  registered: boolean,
): NotStandingIn | undefined => {
  if (same(member, next)) return "is-yourself";
  const deputy = { ...next, recusedFrom: both(member, next) };
  const why = mayNotSucceed({ session, member, next: deputy, mandates });
  if (why === "is-member") return why;
  if (absenceRuleFor(session).deputies === "registered" && !registered) return "not-registered";
  return why === "not-asked" ? "may-judge-nobody" : why;
};

/** What absent members of a session may do, by the day on which it was opened. */
export const absenceRuleFor = ({
  body,
  opensAt,
}: Pick<SessionHead, "body" | "opensAt">): AbsenceRule => {
  const own = absenceRules.filter((rule) => rule.body === body);
  const rule = own.find((dated) => inForce(dated, dayOf(opensAt))) ?? own.at(0);
  if (!rule) throw new Error(`no rule on absent members of a ${body}`);
  return rule;
};
