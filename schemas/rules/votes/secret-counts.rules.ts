import { sessionRules } from "../../catalogue/votes/session-rules.ts";
import type { CandidateResult } from "../../votes/session.ts";

type Counts = Pick<CandidateResult, "agree" | "disagree" | "returned" | "abstain">;

/**
 * Whether a nominee's counts would reveal ballots: at once if there are too few, and by comparison with its next vote if
 * it waits for more.
 */
export function hasSecretCounts(result: Counts & Pick<CandidateResult, "why">): boolean {
  return hasTooFewBallots(result) || result.why === "no-quorum";
}

export function hasTooFewBallots({ agree, disagree, returned, abstain }: Counts): boolean {
  return agree + disagree + returned + abstain < sessionRules.minVotersForSecrecy;
}
