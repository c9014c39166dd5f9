import type { LocalDate } from "../../schemas/primitives.ts";
import type { Answer, Candidate, CandidateResult, Voter } from "../../schemas/session.ts";
import type { VoteRule } from "../../schemas/vote-rule.ts";
import { sessionRule, type SessionRules } from "./applicable-rule.rules.ts";

/** The smallest whole number that is `parts` of `of` of a total, without ever dividing inexactly. */
export const shareOf = (total: number, { parts, of }: { parts: number; of: number }): number =>
  Math.floor((total * parts + of - 1) / of);

/** Agreeing votes that a nominee needs; a majority is strictly more than half. */
export const votesNeeded = (passing: VoteRule["passing"], basis: number): number =>
  passing === "majority"
    ? Math.floor(basis / 2) + 1
    : shareOf(basis, "percent" in passing ? { parts: passing.percent, of: 100 } : passing);

/** Members who must take part for a session to count. */
export const quorumOf = (rule: Pick<VoteRule, "quorum">, members: number): number =>
  shareOf(members, rule.quorum);

/** Members who must vote for a list to be counted: the strictest rule of its awards holds for all. */
export const quorumForAll = (
  candidates: readonly Candidate[],
  electorate: readonly Voter[],
  day: LocalDate,
  rules: SessionRules,
): number => {
  const mayVote = electorate.filter((voter) =>
    candidates.some(({ nominationId }) => !voter.recusedFrom.includes(nominationId)),
  ).length;
  return Math.max(
    0,
    ...candidates.map(({ award }) => quorumOf(sessionRule(rules, award, day), mayVote)),
  );
};

/** The numbers of one nominee, before quota and quorum decide. */
export type Count = Pick<
  CandidateResult,
  | "agree"
  | "disagree"
  | "returned"
  | "abstain"
  | "recused"
  | "absent"
  | "members"
  | "basis"
  | "needed"
  | "unanimous"
> & {
  readonly passed: boolean;
  /** Enough members asked for a supplement. */
  readonly sentBack: boolean;
};

/** The members that a share is taken of when everyone votes. */
const basisOf = (rule: VoteRule, members: number, recused: number): number =>
  rule.basis === "without-recused" ? members - recused : members;

/** Counts the answers to one nominee. Only agreeing answers count towards passing. */
export const countAnswers = (
  { nominationId }: Pick<Candidate, "nominationId">,
  electorate: readonly Pick<Voter, "recusedFrom">[],
  answers: readonly Pick<Answer, "nominationId" | "choice">[],
  rule: VoteRule,
): Count => {
  const own = answers.filter((answer) => answer.nominationId === nominationId);
  const of = (choice: Answer["choice"]) => own.filter((answer) => answer.choice === choice).length;
  const members = electorate.length;
  const recused = electorate.filter((voter) => voter.recusedFrom.includes(nominationId)).length;
  // More than all have voted where a marker was removed, and somebody could vote again.
  const absent = Math.max(0, members - recused - own.length);
  const basis = basisOf(rule, members, recused) - (rule.absent === "left-out" ? absent : 0);
  const needed = votesNeeded(rule.passing, basis);
  const agree = of("agree");
  const returned = of("return");
  return {
    agree,
    disagree: of("disagree"),
    returned,
    abstain: of("abstain"),
    recused,
    absent,
    members,
    basis,
    needed,
    unanimous: own.length > 0 && own.every(({ choice }) => choice === own[0]?.choice),
    passed: basis > 0 && agree >= needed,
    sentBack: returned > 0 && returned >= shareOf(basis, rule.returning),
  };
};

/** How far a nominee can come at best, before anybody has voted. */
type Reach = {
  /** Members who may vote on the nominee: the most agreeing votes there can be. */
  readonly mayVote: number;
  readonly recused: number;
  readonly basis: number;
  readonly needed: number;
  /** Whether the nominee passes if everybody who may vote agrees. */
  readonly passable: boolean;
};

/** The arithmetic of a nominee under a rule, for the members of an electorate. */
export const reachOf = (
  candidate: Pick<Candidate, "nominationId">,
  electorate: readonly Pick<Voter, "recusedFrom">[],
  rule: VoteRule,
): Reach => {
  const { members, recused } = countAnswers(candidate, electorate, [], rule);
  const basis = basisOf(rule, members, recused);
  const needed = votesNeeded(rule.passing, basis);
  const mayVote = members - recused;
  return { mayVote, recused, basis, needed, passable: mayVote >= needed };
};
