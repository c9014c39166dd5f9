import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { resumeWorkflow } from "../lifecycle/answer-stage.ts";
import { saveEdit } from "../lifecycle/save-nomination.ts";

/** The action taken to reconcile a nomination with its workflow. `sound` means that none was needed. */
export type ReconcileOutcome = "resumed" | "started" | "restarted" | "sound";

/** A nomination, its current stage, and whether its workflow is known to have failed. */
export type NominationWorkflowState = {
  readonly nomination: Nomination;
  readonly stage: StageRecord | undefined;
  readonly hasFailed: boolean;
};

/** Time within which a healthy workflow takes its next step. */
export const idleThresholdSeconds = 600;

/** By then the request that submitted a dossier has started its workflow, or has died. */
const startThresholdSeconds = 120;

/**
 * Returns whether the workflow is late in opening the stage or processing an answer, or has slept through a deadline.
 * Other workflows are assumed to be running, which saves a status call.
 */
function isIdle({ nomination, stage }: Pick<NominationWorkflowState, "nomination" | "stage">, now: Instant): boolean {
  if (!stage) return nomination.since <= addSeconds(now, -startThresholdSeconds);

  const threshold = addSeconds(now, -idleThresholdSeconds);
  if (stage.answer) return (stage.answeredAt ?? "") <= threshold;

  // The sweep that records a missed deadline is the last one to ask.
  if (stage.escalations > 0) return (stage.escalatedAt ?? "") > threshold;
  return stage.due <= threshold;
}

/**
 * Reconciles a nomination with its workflow: delivers a saved answer, starts a missing execution, or restarts an ended
 * one from the current stage. Never answers a stage itself. Throws if it cannot recover the workflow.
 */
export async function reconcileNomination(
  deps: Pick<Deps, "clock" | "executions" | "nominations">,
  state: NominationWorkflowState,
): Promise<ReconcileOutcome> {
  const { nomination, stage, hasFailed } = state;
  const resumeResult = stage && (await resumeWorkflow(deps, stage));
  const needsCheck = hasFailed || isIdle(state, deps.clock.now());
  const executionStatus = needsCheck ? await deps.executions.getStatus("nomination", nomination) : "running";
  switch (executionStatus) {
    case "running":
      if (resumeResult === "unheard")
        throw new Error(`The workflow of nomination ${nomination.id} could not be resumed with the saved answer`);
      if (resumeResult === "resumed") return "resumed";
      return stage?.answer ? repeatEarlierAnswers(deps, stage) : "sound";
    case "absent":
      await deps.executions.startNomination(nomination);
      return "started";
    case "succeeded":
    case "ended": {
      const next = { ...nomination, runs: (nomination.runs ?? 1) + 1 };
      // Save the run count first: if the start fails, the next sweep finds the execution absent and starts it.
      await deps.executions.startNomination(await saveEdit(deps, { before: nomination, after: next, events: [] }));
      return "restarted";
    }
  }
}

/**
 * A workflow whose store lost its last commits still waits at an earlier stage, and does not know the later tokens.
 * Given that stage's answer again, it catches up from the stored answers.
 */
async function repeatEarlierAnswers(
  deps: Pick<Deps, "executions" | "nominations">,
  current: StageRecord,
): Promise<ReconcileOutcome> {
  for (let visit = current.visit - 1; visit > 0; visit -= 1) {
    const stage = await deps.nominations.findStage(current.nominationId, visit);
    if (stage && (await resumeWorkflow(deps, stage)) === "resumed") return "resumed";
  }
  return "sound";
}
