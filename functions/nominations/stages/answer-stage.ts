import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import { reportResumeFailure } from "#functions/platform/report-failure.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NominationChange } from "#functions/ports/nominations/nominations.ts";
import type { ResumeResult } from "#functions/ports/workflows.ts";
import type { EventContent, Actor } from "#schemas/nominations/event.ts";
import type { Nomination, StageOutcome } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Id } from "#schemas/primitives.ts";
import { mayEndAlone } from "./chosen.rules.ts";

/**
 * An answer to one stage of a nomination, with the event and other changes to save alongside it.
 */
type StageAnswer = {
  readonly nominationId: Id;
  readonly visit: number;
  readonly outcome: StageOutcome;
  readonly actor: Actor;
  readonly event: EventContent;
  /** What lets a person end a dossier that `mayEndAlone` protects. The caller has checked it. */
  readonly authority?: "established-officer" | "second-person" | undefined;
  /** A second event that follows directly from the answer. */
  readonly followUpEvent?: EventContent;
  readonly updateNomination?: (nomination: Nomination) => Nomination;
  /** Looks up the decision that must not be signed concurrently. Called again on every retry. */
  readonly listedIn?: (nomination: Nomination) => Promise<NominationChange["listedIn"]>;
};

/** The stage's answer: `recorded` by this call, or `already` recorded by an earlier one. */
type StageAnswerResult =
  | { readonly outcome: "recorded"; readonly nomination: Nomination; readonly stage: StageRecord }
  | { readonly outcome: "already"; readonly nomination: Nomination; readonly stage: StageRecord };

/**
 * Records the first answer to a stage and resumes the workflow, which then opens the next stage.
 * Idempotent: the first answer wins, and a failed resume is retried.
 */
export async function recordAnswerAndResume(
  { nominations, executions, clock }: Pick<Deps, "clock" | "executions" | "nominations">,
  answer: StageAnswer,
): Promise<StageAnswerResult> {
  const result = await recordFirstAnswer({ nominations, clock }, answer);
  await resumeWorkflow({ executions }, result.stage);
  return result;
}

/**
 * Sends a stage's recorded answer to the workflow waiting on its task token, which is accepted only
 * once. Returns `unheard` on failure; the periodic sweep then recovers the workflow.
 */
export async function resumeWorkflow(
  { executions }: Pick<Deps, "executions">,
  { nominationId, taskToken, answer }: StageRecord,
): Promise<ResumeResult | "unheard"> {
  if (answer === undefined || taskToken === undefined) return "already-gone";
  return executions.resume(taskToken, answer).catch((error: unknown) => {
    reportResumeFailure(error, nominationId);
    return "unheard";
  });
}

const recordFirstAnswer = (
  { nominations, clock }: Pick<Deps, "clock" | "nominations">,
  answer: StageAnswer,
): Promise<StageAnswerResult> =>
  retryOnConflict(async () => {
    const [nomination, stage] = await Promise.all([
      nominations.find(answer.nominationId),
      nominations.findStage(answer.nominationId, answer.visit),
    ]);
    if (!nomination || !stage)
      throw new NotFound(`Stage ${answer.visit} of nomination ${answer.nominationId} was not found`);
    if (stage.answer) return { outcome: "already", nomination, stage };
    return saveAnswer({ nominations, clock }, answer, nomination, stage);
  });

const saveAnswer = async (
  { nominations, clock }: Pick<Deps, "clock" | "nominations">,
  { outcome, actor, authority, event, followUpEvent, updateNomination, listedIn }: StageAnswer,
  nomination: Nomination,
  stage: StageRecord,
): Promise<StageAnswerResult> => {
  const at = clock.now();
  const after: Nomination = {
    ...(updateNomination ? updateNomination(nomination) : nomination),
    returnReasons: outcome.outcome === "returned" ? outcome.reasons : nomination.returnReasons,
    updatedAt: at,
  };
  const isEnding = outcome.outcome === "rejected" || outcome.outcome === "withdrawn";
  if (isEnding && actor.kind === "person" && !authority && !mayEndAlone(nomination, actor.role))
    throw new Forbidden(`One person may not end nomination ${nomination.id}`);
  const answeredStage: StageRecord = {
    ...stage,
    answer: outcome,
    answeredAt: at,
    answeredBy: actor,
  };
  const saved = await nominations.save({
    before: nomination,
    after,
    listedIn: await listedIn?.(nomination),
    events: [{ ...event, at, actor }, ...(followUpEvent ? [{ ...followUpEvent, at, actor }] : [])],
    stage: answeredStage,
  });
  return {
    outcome: "recorded",
    nomination: saved,
    stage: { ...answeredStage, version: stage.version + 1 },
  };
};
