import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { listConcerns, needsOwnAnswer } from "#schemas/rules/concerns.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { recordAnswerAndResume } from "../lifecycle/answer-stage.ts";
import { toStageOutcome } from "../lifecycle/moves.rules.ts";
import { sumScoreColumn, withGivenPoints } from "../scores/scores.rules.ts";
import { outdatedLinkReason } from "../stages/waiting.rules.ts";
import type { ReviewContext } from "./load-review.ts";
import { type ReviewAnswer, toVerdict } from "./review.rules.ts";

/**
 * Records a reviewer's answer and resumes the workflow. Returns false if a different answer was recorded first, the
 * link is outdated, or an approval meets a blocked nomination or one that only a submission advances.
 */
export async function recordReview(
  deps: Pick<Deps, "clock" | "executions" | "nominations">,
  context: ReviewContext,
  review: ReviewAnswer,
  { isForList = false }: { readonly isForList?: boolean } = {},
): Promise<boolean> {
  const { link, stage } = context;
  if (stage.stage === "dispatch" && review.answer === "approve") return false;
  try {
    const result = await recordAnswerAndResume(deps, {
      nominationId: link.subjectId,
      visit: link.occasion,
      move: toVerdict(stage.stage, review),
      actor: actorFromSeat(link),
      updateNomination: (nomination) => {
        // Checked on every retry, because the review may have been reassigned in the meantime.
        if (outdatedLinkReason(link, nomination, undefined))
          throw new IllegalMove(
            `The review link for stage ${link.occasion} of nomination ${link.subjectId} is outdated`,
          );
        if (review.answer === "approve" && isBlocked(nomination))
          throw new IllegalMove(`Nomination ${link.subjectId} is on hold or a duplicate, and cannot be approved`);
        if (isForList && listConcerns(nomination, { now: deps.clock.now() }).some(needsOwnAnswer))
          throw new IllegalMove(`Nomination ${link.subjectId} needs its own answer`);
        if (review.answer !== "approve" || review.score === undefined) return nomination;
        const after = { ...nomination, appraisedScore: review.score };
        const { scoreSheet } = nomination;
        if (!scoreSheet || !review.given) return after;
        const ownScore = sumScoreColumn(scoreSheet.lines, "self");
        return {
          ...after,
          scoreSheet: withGivenPoints(scoreSheet, "appraised", review.given),
          ...(ownScore !== undefined && { ownScore }),
        };
      },
    });
    if (result.outcome === "recorded") return true;
    const nomination = await deps.nominations.find(link.subjectId);
    return nomination !== undefined && isRepeatedAnswer({ link, nomination, stage: result.stage }, review);
  } catch (error) {
    if (!(error instanceof IllegalMove)) throw error;
    return false;
  }
}

/** Checks whether a posted review repeats the answer that the same reviewer already recorded. */
export function isRepeatedAnswer(
  { link, nomination, stage }: Pick<ReviewContext, "link" | "nomination" | "stage">,
  review: ReviewAnswer | false,
): boolean {
  const { answer, answeredBy } = stage;
  if (review === false || answeredBy?.kind !== "person") return false;
  const outcome = toStageOutcome(toVerdict(stage.stage, review));
  return (
    answeredBy.personId === link.personId &&
    JSON.stringify(outcome) === JSON.stringify(answer) &&
    hasSameScore(nomination, review)
  );
}

/** The stage record holds only the outcome; an approval's points are stored on the nomination. */
function hasSameScore({ appraisedScore, scoreSheet }: Nomination, review: ReviewAnswer): boolean {
  if (review.answer !== "approve" || review.score === undefined) return true;
  const { score, given } = review;
  return (
    score === appraisedScore &&
    (!scoreSheet ||
      !given ||
      canonicalJson(withGivenPoints(scoreSheet, "appraised", given)) === canonicalJson(scoreSheet))
  );
}
