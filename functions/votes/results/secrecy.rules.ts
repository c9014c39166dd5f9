import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { CandidateResult, SessionResult } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";

/** A nominee's result in the form that may be published. If `withheld` is set, the counts are zero and meaningless. */
export type PublishedResult = CandidateResult & {
  readonly withheld?: true;
  /** These two select the wording of a final result. */
  readonly inBloc?: true;
  readonly ranking?: VoteRule["ranking"];
};

type Counts = Pick<CandidateResult, "agree" | "disagree" | "returned" | "abstain">;

/** Whether so few ballots voted on a nominee that its counts would reveal them. */
export const hasTooFewBallots = ({ agree, disagree, returned, abstain }: Counts): boolean =>
  agree + disagree + returned + abstain < sessionRules.minVotersForSecrecy;

/**
 * Returns a round's results for pages, API responses, emails and documents. Removes everything derived from the ballots
 * if the round had no quorum, a nominee has too few ballots, or only the early voters answered on it before it
 * withdrew. The stored result keeps everything, for recounts and receipts.
 */
export function publishedResults({
  quorate,
  candidates,
  withdrawn = [],
}: Pick<SessionResult, "quorate" | "candidates" | "withdrawn">): PublishedResult[] {
  const isSecret = (result: CandidateResult): boolean =>
    !quorate || hasTooFewBallots(result) || withdrawn.includes(result.nominationId);
  // The other nominees' ranks would reveal the range of a withheld nominee's count.
  const hideRanks = candidates.some((result) => result.rank !== undefined && isSecret(result));
  return candidates.map((result) => {
    const { rank: _rank, ...unranked } = result;
    if (!isSecret(result)) return hideRanks ? unranked : result;
    return {
      ...unranked,
      withheld: true,
      agree: 0,
      disagree: 0,
      returned: 0,
      abstain: 0,
      // Those who voted after the withdrawal were not absent.
      ...(withdrawn.includes(result.nominationId) && { absent: 0 }),
      unanimous: false,
      reasons: [],
      entries: [],
    };
  });
}
