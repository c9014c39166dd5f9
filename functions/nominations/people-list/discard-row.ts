import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SubmitAttempt } from "#schemas/nominations/submit-attempt.ts";
import type { Id } from "#schemas/primitives.ts";
import { findBlock } from "#schemas/rules/blocks.rules.ts";
import { resumeWorkflow } from "../lifecycle/answer-stage.ts";
import { saveMove } from "../lifecycle/save-nomination.ts";
import { discardedListReason } from "./people-list.rules.ts";

/**
 * Withdraws a row of a discarded list if it is a draft, or unblocked at its first review. Anything further may be in a
 * vote or a decision, and is left for its own page. Idempotent.
 */
export async function discardRow(
  deps: Pick<Deps, "clock" | "executions" | "nominations">,
  id: Id,
  seat: SubmitAttempt["seat"],
): Promise<void> {
  const answered = await retryOnConflict(async () => {
    const before = await deps.nominations.find(id);
    if (before?.listId === undefined || before.state === "closed") return undefined;
    const stage = before.state === "draft" ? undefined : await deps.nominations.findStage(id, before.visit);
    const isInReview = (stage?.kind === "review" || stage?.kind === "revision") && !stage.answer;
    if (before.state !== "draft" && (!isInReview || before.current > 0 || findBlock(before))) return undefined;
    const move = { name: "withdraw", reason: discardedListReason } as const;
    const saved = await saveMove(deps, { move, before, stage, actor: actorFromSeat(seat), at: deps.clock.now() });
    return saved.stage;
  });
  if (answered) await resumeWorkflow(deps, answered);
}
