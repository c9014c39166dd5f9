import type { Id } from "../../primitives.ts";
import type { RankComparison, RankedNominee } from "../../report-sums.ts";
import type { Candidate, CandidateResult, Session } from "../../votes/session.ts";
import type { VoteRule } from "../../votes/vote-rule.ts";
import { hasSecretCounts, secretFrozenIds } from "./secret-counts.rules.ts";
import { measureSupport } from "./support.rules.ts";

type Entry = Pick<RankedNominee, "nominationId" | "name" | "score" | "chosen"> & { readonly support: number };

/**
 * Compares an announced session's ranking by votes with its ranking by appraised score, once for each award with at
 * least two scored nominees. It uses the first round, which included every candidate. To keep ballots secret, it
 * reports ranks rather than vote counts and omits nominees with secret counts. A bloc's vote is not compared, because
 * the comparison is a national report. Nor is a meeting, which has no session.
 */
export function compareVotesWithScores(session: Session): RankComparison[] {
  if (session.state !== "announced" || session.allianceId !== undefined) return [];
  const firstRound = session.results.find(({ round }) => round === 1);
  if (firstRound?.quorate !== true) return [];

  const { id, title, bodyName, closesAt } = session;
  const awards = [...new Set(session.candidates.map(({ award }) => award))];
  return awards.flatMap((award) => {
    const entries = listEntries(session, award, firstRound.candidates);
    if (entries.length < 2) return [];
    const nominees = rankEntries(entries);
    return [{ sessionId: id, title, bodyName, closedAt: closesAt, award, nominees, pairs: countPairs(entries) }];
  });
}

function listEntries(session: Session, award: Candidate["award"], firstResults: readonly CandidateResult[]): Entry[] {
  const finalOutcomes = new Map(
    session.results.flatMap(({ candidates }) =>
      candidates.map((result) => [result.nominationId, result.outcome] as const),
    ),
  );
  const frozenIds = secretFrozenIds(session);

  return session.candidates
    .filter((candidate) => candidate.award === award && !frozenIds.has(candidate.nominationId))
    .flatMap((candidate) => {
      const result = firstResults.find(({ nominationId }) => nominationId === candidate.nominationId);
      const entry = result && toEntry(candidate, result, session.rules?.[award]);
      if (!entry) return [];

      const isHeldBack = session.heldBack?.nominationIds.includes(candidate.nominationId) === true;
      return [{ ...entry, chosen: finalOutcomes.get(candidate.nominationId) === "chosen" && !isHeldBack }];
    });
}

/**
 * Sorts comparisons by their share of pairs that votes and scores rank in opposite order, highest first; ties go to the
 * later session.
 */
export const sortByDisagreement = (comparisons: readonly RankComparison[]): RankComparison[] =>
  comparisons.toSorted((a, b) => compareOppositeShares(a, b) || compareClosingTimes(a, b));

/** Cross-multiplies, so that equal shares compare as exactly equal. */
const compareOppositeShares = ({ pairs: a }: RankComparison, { pairs: b }: RankComparison): number =>
  b.opposite * Math.max(1, a.all) - a.opposite * Math.max(1, b.all);

function compareClosingTimes(a: RankComparison, b: RankComparison): number {
  if (a.closedAt === b.closedAt) return 0;
  return a.closedAt < b.closedAt ? 1 : -1;
}

function toEntry(
  { nominationId, name, appraisedScore }: Candidate,
  result: CandidateResult,
  rule: VoteRule | undefined,
): Omit<Entry, "chosen"> | undefined {
  const { agree, disagree, returned, abstain, basis, why } = result;
  const answered = agree + disagree + returned + abstain;
  if (appraisedScore === undefined || basis === 0) return undefined;
  if (why === "withdrawn" || why === "frozen") return undefined;
  if (hasSecretCounts(result)) return undefined;
  // A vote without `ranking` compares shares, because recused members make the bases differ.
  const support = rule?.ranking ? measureSupport(rule, { agree, cast: answered }) : agree / basis;
  return { nominationId, name, score: appraisedScore, support };
}

const rankEntries = (entries: readonly Entry[]): RankedNominee[] =>
  entries
    .map(({ support, ...entry }) => ({
      ...entry,
      byScore: 1 + entries.filter((other) => other.score > entry.score).length,
      byVotes: 1 + entries.filter((other) => other.support > support).length,
    }))
    .toSorted((a, b) => rankGap(b) - rankGap(a) || a.byScore - b.byScore || compareIds(a, b));

const rankGap = ({ byScore, byVotes }: Pick<RankedNominee, "byScore" | "byVotes">) => Math.abs(byScore - byVotes);

const compareIds = (a: { readonly nominationId: Id }, b: { readonly nominationId: Id }) =>
  a.nominationId < b.nominationId ? -1 : 1;

function countPairs(entries: readonly Entry[]): RankComparison["pairs"] {
  const pairs = entries.flatMap((a, index) =>
    entries.slice(index + 1).flatMap((b) => {
      const scoreDifference = a.score - b.score;
      return scoreDifference === 0 ? [] : [scoreDifference * (a.support - b.support)];
    }),
  );
  return {
    all: pairs.length,
    opposite: pairs.filter((sign) => sign < 0).length,
    level: pairs.filter((sign) => sign === 0).length,
  };
}
