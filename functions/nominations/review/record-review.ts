import { IllegalMove } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import type { World } from "../../ports/deps.ts";
import { answerStage } from "../answer-stage.ts";
import { isFrozen } from "../freeze.rules.ts";
import { totalOf, withGiven } from "../scores/scores.rules.ts";
import { outdated } from "../waiting/waiting.rules.ts";
import type { ReviewWork } from "./follow-review.ts";
import { type Review, reviewOutcome } from "./review.rules.ts";

/**
 * Records an answer. False when something else stands: somebody was faster, the link is outdated, or
 * the nomination was frozen meanwhile.
 */
export const recordReview = async (
  world: Pick<World, "clock" | "executions" | "nominations">,
  work: ReviewWork,
  review: Review,
): Promise<boolean> => {
  const { link, stage } = work;
  try {
    const answered = await answerStage(world)({
      nominationId: link.subjectId,
      visit: link.occasion,
      ...reviewOutcome(stage.stage, review),
      actor: actorIn(link),
      alter: (nomination) => {
        // Read again with every try: meanwhile it may have been given to somebody else.
        if (outdated(link, nomination, undefined)) throw new IllegalMove("outdated link");
        if (review.answer === "approve" && isFrozen(nomination)) throw new IllegalMove("frozen");
        if (review.answer !== "approve" || review.score === undefined) return nomination;
        const after = { ...nomination, appraisedScore: review.score };
        const { scoreSheet } = nomination;
        if (!scoreSheet || !review.given) return after;
        const ownScore = totalOf(scoreSheet.lines, "self");
        return {
          ...after,
          scoreSheet: withGiven(scoreSheet, "appraised", review.given),
          ...(ownScore !== undefined && { ownScore }),
        };
      },
    });
    return answered.outcome === "recorded" || isSame({ link, stage: answered.stage }, review);
  } catch (error) {
    if (!(error instanceof IllegalMove)) throw error;
    return false;
  }
};

/** Whether what stands is this reader's own answer, sent again. */
export const isSame = (
  { link, stage }: Pick<ReviewWork, "link" | "stage">,
  review: Review | false,
): boolean => {
  const { answer, answeredBy } = stage;
  if (review === false || answeredBy?.kind !== "person") return false;
  const { outcome } = reviewOutcome(stage.stage, review);
  return (
    answeredBy.personId === link.personId && JSON.stringify(outcome) === JSON.stringify(answer)
  );
};
