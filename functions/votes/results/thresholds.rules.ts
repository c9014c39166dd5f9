import type { LocalDate } from "#schemas/primitives.ts";
import { roundCandidates, roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Candidate, CandidateResult, Session, Voter } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { sessionRule, type SessionRules } from "../session/applicable-rule.rules.ts";

/** Returns the fraction `parts / of` of `total`, rounded up, without floating-point error. */
export const ceilShare = (total: number, { parts, of }: { parts: number; of: number }): number =>
  Math.floor((total * parts + of - 1) / of);

/**
 * Returns the number of agreeing votes a nominee needs out of `basis` members. A majority is strictly more than half.
 */
export const votesNeeded = (passing: VoteRule["passing"], basis: number): number =>
  passing === "majority"
    ? Math.floor(basis / 2) + 1
    : ceilShare(basis, "percent" in passing ? { parts: passing.percent, of: 100 } : passing);

/** Returns how many of `members` must vote for a session to be valid under a rule. */
export const requiredQuorum = (rule: Pick<VoteRule, "quorum">, members: number): number =>
  ceilShare(members, rule.quorum);

/**
 * Returns a round's quorum: the strictest among its nominees. Under `ranking` it rises until each would pass a
 * unanimous vote, even if all who are recused from it are among those who voted.
 */
export function roundQuorum(
  session: SessionRules & Pick<Session, "candidates" | "electorate" | "results">,
  round: number,
  day: LocalDate,
): number {
  const invited = roundVoters(session, round).length;
  const quorums = roundCandidates(session, round).map((candidate) => {
    const rule = sessionRule(session, candidate.award, day);
    const quorum = requiredQuorum(rule, invited);
    if (rule.ranking === undefined) return quorum;
    const { mayVote, recused } = computePassRequirement(candidate, session.electorate, rule);
    for (let cast = Math.max(1, rule.minBallots); cast <= mayVote; cast += 1) {
      const basis = thresholdBasis(rule, mayVote + recused, recused, mayVote - cast);
      if (cast >= neededInRound(rule, basis, round)) return Math.max(quorum, cast + invited - mayVote);
    }
    return quorum;
  });
  return Math.max(0, ...quorums);
}

/** One nominee's vote counts, before the quorum and the quota are applied. */
export type VoteCount = Pick<
  CandidateResult,
  "agree" | "disagree" | "returned" | "abstain" | "recused" | "absent" | "members" | "basis" | "needed" | "unanimous"
> & {
  readonly passed: boolean;
  /** Enough members asked for a supplement, should the nominee not pass. */
  readonly shouldReturn: boolean;
};

/** Returns the number of members that the passing share is taken of. */
const thresholdBasis = (rule: VoteRule, members: number, recused: number, absent: number): number =>
  members - (rule.basis === "without-recused" ? recused : 0) - (rule.absent === "left-out" ? absent : 0);

/** The nominees of a later round have passed already, so under `ranking` it only ranks them. */
const neededInRound = (rule: VoteRule, basis: number, round: number): number =>
  round > 1 && rule.ranking !== undefined ? 1 : votesNeeded(rule.passing, basis);

/** Counts the votes on one nominee. Only agreeing votes count towards passing. */
export function countVotes(
  { nominationId }: Pick<Candidate, "nominationId">,
  electorate: readonly Pick<Voter, "recusedFrom">[],
  answers: readonly Pick<BallotAnswer, "nominationId" | "choice">[],
  rule: VoteRule,
  round = 1,
): VoteCount {
  const votes = answers.filter((answer) => answer.nominationId === nominationId);
  const countChoice = (choice: BallotAnswer["choice"]) => votes.filter((answer) => answer.choice === choice).length;
  const members = electorate.length;
  const recused = electorate.filter((voter) => voter.recusedFrom.includes(nominationId)).length;
  // Votes can exceed members if a voter marker was removed and that member voted again.
  const absent = Math.max(0, members - recused - votes.length);
  const basis = thresholdBasis(rule, members, recused, absent);
  const needed = neededInRound(rule, basis, round);
  const agree = countChoice("agree");
  const returned = countChoice("return");
  const hasReturningShare = returned >= ceilShare(basis, rule.returning);
  const wouldPassWithReturns = rule.secondChance === true && agree + returned >= needed;

  return {
    agree,
    disagree: countChoice("disagree"),
    returned,
    abstain: countChoice("abstain"),
    recused,
    absent,
    members,
    basis,
    needed,
    unanimous: votes.length > 0 && votes.every(({ choice }) => choice === votes[0]?.choice),
    passed: basis > 0 && agree >= needed,
    shouldReturn: returned > 0 && (hasReturningShare || wouldPassWithReturns),
  };
}

/**
 * Whether only silence failed a nominee: its agreements and returns have the required share of the ballots cast on it,
 * and with the silent members they would pass it at full turnout.
 */
export function isFailedBySilence(count: VoteCount, rule: VoteRule): boolean {
  const { agree, disagree, returned, abstain, absent, members, recused } = count;
  const support = agree + returned;
  const neededOfCast = votesNeeded(rule.passing, support + disagree + abstain);
  const neededAtFullTurnout = votesNeeded(rule.passing, thresholdBasis(rule, members, recused, 0));
  return support >= neededOfCast && support + absent >= neededAtFullTurnout;
}

/** A nominee's best possible outcome, before any votes are cast. */
type PassRequirement = {
  /** Number of members who may vote on the nominee, which is the maximum number of agreeing votes. */
  readonly mayVote: number;
  readonly recused: number;
  readonly basis: number;
  readonly needed: number;
  /** Whether the nominee passes if every eligible member agrees. */
  readonly passable: boolean;
};

/** Computes how many members may vote on a nominee, how many must agree, and whether it can pass at all. */
export function computePassRequirement(
  candidate: Pick<Candidate, "nominationId">,
  electorate: readonly Pick<Voter, "recusedFrom">[],
  rule: VoteRule,
  round = 1,
): PassRequirement {
  const { members, recused } = countVotes(candidate, electorate, [], rule);
  const basis = thresholdBasis(rule, members, recused, 0);
  const needed = neededInRound(rule, basis, round);
  const mayVote = members - recused;
  return { mayVote, recused, basis, needed, passable: mayVote >= needed };
}
