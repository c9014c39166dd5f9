import type { Actor, NewEvent } from "../../schemas/event.ts";
import type { Nomination, StageOutcome } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import { NotFound } from "../platform/pure/errors.ts";
import { reportResumeFailure } from "../platform/report-failure.ts";
import { retryOnConflict } from "../platform/retry-on-conflict.ts";
import type { World } from "../ports/deps.ts";
import type { NominationChange } from "../ports/nominations.ts";
import type { Resumed } from "../ports/workflows.ts";

/** One answer to one stage, and what it changes besides. */
type StageAnswer = {
  readonly nominationId: Id;
  readonly visit: number;
  readonly outcome: StageOutcome;
  readonly actor: Actor;
  readonly event: Pick<NewEvent, "kind" | "facts">;
  /** What follows from the answer at once. */
  readonly then?: Pick<NewEvent, "kind" | "facts">;
  readonly alter?: (nomination: Nomination) => Nomination;
  /** The decision that must not be signed meanwhile; asked anew with every try. */
  readonly listedIn?: (nomination: Nomination) => Promise<NominationChange["listedIn"]>;
};

/** Recorded now, or what stands since somebody was faster; both pages then agree. */
type Answered =
  | { readonly outcome: "recorded"; readonly nomination: Nomination; readonly stage: StageRecord }
  | { readonly outcome: "already"; readonly nomination: Nomination; readonly stage: StageRecord };

/**
 * Records the first answer to a stage and resumes its workflow. Safe to repeat: the first answer
 * stays, and a resumption that failed before is tried again.
 */
export const answerStage =
  ({ nominations, executions, clock }: Pick<World, "clock" | "executions" | "nominations">) =>
  async (answer: StageAnswer): Promise<Answered> => {
    const answered = await recorded({ nominations, clock }, answer);
    await resumeAnswered({ executions })(answered.stage);
    return answered;
  };

/**
 * Passes a stage's answer on to the workflow that waits for it; the engine takes it once. What fails here is healed by
 * the sweep, which finds the nomination where it was answered.
 */
export const resumeAnswered =
  ({ executions }: Pick<World, "executions">) =>
  async ({ nominationId, taskToken, answer }: StageRecord): Promise<Resumed | "unheard"> => {
    if (answer === undefined || taskToken === undefined) return "already-gone";
    return executions.resume(taskToken, answer).catch((error: unknown) => {
      reportResumeFailure(error, nominationId);
      return "unheard";
    });
  };

const recorded = (
  { nominations, clock }: Pick<World, "clock" | "nominations">,
  answer: StageAnswer,
): Promise<Answered> =>
  retryOnConflict(async () => {
    const [nomination, stage] = await Promise.all([
      nominations.find(answer.nominationId),
      nominations.stage(answer.nominationId, answer.visit),
    ]);
    if (!nomination || !stage) throw new NotFound("stage");
    if (stage.answer) return { outcome: "already", nomination, stage };
    return record({ nominations, clock }, answer, nomination, stage);
  });

const record = async (
  { nominations, clock }: Pick<World, "clock" | "nominations">,
  { outcome, actor, event, then, alter, listedIn }: StageAnswer,
  nomination: Nomination,
  stage: StageRecord,
): Promise<Answered> => {
  const at = clock.now();
  const after: Nomination = {
    ...(alter ? alter(nomination) : nomination),
    returnReasons: outcome.outcome === "returned" ? outcome.reasons : nomination.returnReasons,
    updatedAt: at,
  };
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
    events: [{ ...event, at, actor }, ...(then ? [{ ...then, at, actor }] : [])],
    stage: answeredStage,
  });
  return {
    outcome: "recorded",
    nomination: saved,
    stage: { ...answeredStage, version: stage.version + 1 },
  };
};
