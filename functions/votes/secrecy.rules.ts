import { sessionRules } from "../../schemas/catalogue/session-rules.ts";
import type { CandidateResult, SessionResult } from "../../schemas/session.ts";

/** A nominee's result as anyone may see it. When `withheld` is set, the counts are zero and mean nothing. */
export type PublishedResult = CandidateResult & { readonly withheld?: true };

type Counts = Pick<CandidateResult, "agree" | "disagree" | "returned" | "abstain">;

/** Whether so few ballots answered on a nominee that its counts would reveal them. */
export const hasTooFewBallots = ({ agree, disagree, returned, abstain }: Counts): boolean =>
  agree + disagree + returned + abstain < sessionRules.leastSecret;

/**
 * The results of a round for pages, API responses, emails and documents. Nothing derived from the ballots
 * remains for a round without a quorum, or for a nominee with too few ballots. The stored result keeps
 * everything, for recounts and receipts.
 */
export const publishedResults = ({
  quorate,
  candidates,
}: Pick<SessionResult, "quorate" | "candidates">): PublishedResult[] => {
  const isSecret = (result: CandidateResult): boolean => !quorate || hasTooFewBallots(result);
  // The ranks of the others would show where a withheld nominee stands between their counts.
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
      unanimous: false,
      reasons: [],
      entries: [],
    };
  });
};
