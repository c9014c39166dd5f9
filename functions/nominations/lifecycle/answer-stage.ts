import { NotFound } from "#functions/platform/pure/errors.ts";
import { reportResumeFailure } from "#functions/platform/report-failure.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NominationChange } from "#functions/ports/nominations/nominations.ts";
import type { ResumeResult } from "#functions/ports/workflows.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Edited } from "./edit.rules.ts";
import type { Move } from "./moves.rules.ts";
import { saveMove } from "./save-nomination.ts";

type StageAnswer = {
  readonly nominationId: Id;
  readonly visit: number;
  readonly move: Move;
  readonly actor: Actor;
  /** Adds edits to the same write, or throws to prevent it. Called again on every retry. */
  readonly updateNomination?: (nomination: Nomination) => Edited;
  /** Looks up the decision that must not be signed concurrently. Called again on every retry. */
  readonly listedIn?: (nomination: Nomination) => Promise<NominationChange["listedIn"]>;
};

/** The stage's answer: `recorded` by this call, or `already` recorded by an earlier one. */
type StageAnswerResult = {
  readonly outcome: "recorded" | "already";
  readonly nomination: Nomination;
  readonly stage: StageRecord;
};

/**
 * Records the first answer to a stage and resumes the workflow, which then opens the next stage. Idempotent: the first
 * answer wins, and a failed resume is retried.
 */
export async function recordAnswerAndResume(
  { nominations, executions, clock }: Pick<Deps, "clock" | "executions" | "nominations">,
  answer: StageAnswer,
): Promise<StageAnswerResult> {
  const result = await retryOnConflict(() => recordFirstAnswer({ nominations, clock }, answer));
  await resumeWorkflow({ executions }, result.stage);
  return result;
}

async function recordFirstAnswer(
  deps: Pick<Deps, "clock" | "nominations">,
  answer: StageAnswer,
): Promise<StageAnswerResult> {
  const { nominationId, visit, move, actor, updateNomination, listedIn: findListingDecision } = answer;
  const [before, stage] = await Promise.all([
    deps.nominations.find(nominationId),
    deps.nominations.findStage(nominationId, visit),
  ]);
  if (!before || !stage) throw new NotFound(`Stage ${visit} of nomination ${nominationId} was not found`);
  if (stage.answer) return { outcome: "already", nomination: before, stage };

  const at = deps.clock.now();
  const edited = updateNomination?.(before);
  const listedIn = await findListingDecision?.(before);

  const saved = await saveMove(deps, { move, before, stage, actor, at, edited, listedIn });
  return { outcome: "recorded", nomination: saved.nomination, stage: saved.stage ?? stage };
}

/**
 * Sends a stage's recorded answer to the workflow waiting on its task token, which is accepted only once. Returns
 * `unheard` on failure; the periodic sweep then recovers the workflow.
 */
export function resumeWorkflow(deps: Pick<Deps, "executions">, stage: StageRecord): Promise<ResumeResult | "unheard"> {
  return deliverAnswer(deps, stage).catch((error: unknown) => {
    reportResumeFailure(error, stage.nominationId);
    return "unheard";
  });
}

/** Like `resumeWorkflow`, but throws on failure. */
export async function deliverAnswer(
  { executions }: Pick<Deps, "executions">,
  { taskToken, answer }: StageRecord,
): Promise<ResumeResult> {
  if (answer === undefined || taskToken === undefined) return "already-gone";
  return await executions.resume(taskToken, answer);
}
