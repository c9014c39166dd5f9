import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Decision } from "../../../schemas/decision.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Session } from "../../../schemas/session.ts";
import { cancelIfNobodyLeft, resumeDecision } from "../../decisions/end-decision.ts";
import { secondsBetween } from "../../../schemas/values/dates.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { secondsFor } from "../../../schemas/values/working-days.ts";
import type { World } from "../../ports/deps.ts";
import { sweepSteps, type SweepSteps } from "./sweep-steps.ts";

/**
 * Brings sessions and their workflows together again: one without a workflow gets one, from where it
 * stands, and one goes on that did not hear of a cancellation or of the chair's decision. A vote that
 * is complete needs no healing: its workflow counts at the closing time.
 */
export const healSessions =
  (world: Pick<World, "clock" | "executions" | "sessions">) =>
  async ({ attempt }: SweepSteps = sweepSteps()): Promise<number> => {
    const unfinished = await world.sessions.unfinished();
    const healed = await fewAtOnce(unfinished, ({ id }) =>
      attempt("Reconcile session", () => healSession(world, id), id),
    );
    return healed.filter(Boolean).length;
  };

const healSession = async (
  { sessions, executions, clock }: Pick<World, "clock" | "executions" | "sessions">,
  id: Id,
): Promise<boolean> => {
  const session = await sessions.find(id);
  // It may have come to its end since it was listed.
  if (!session || session.done) return false;
  if (session.state === "cancelled" && session.taskToken === undefined) return false;
  const seconds = secondsBetween(clock.now(), session.closesAt);
  switch (await executions.look("session", session)) {
    case "running":
      return resumed({ executions }, session);
    case "absent":
      await executions.startSession(session, seconds);
      return true;
    case "ended": {
      const next = await sessions.save({ ...session, runs: (session.runs ?? 1) + 1 });
      await executions.startSession(next, seconds);
      return true;
    }
  }
};

/** Resuming a token that is gone changes nothing. */
const resumed = async (
  { executions }: Pick<World, "executions">,
  { state, taskToken, chairDecision }: Session,
): Promise<boolean> => {
  const outcome =
    state === "cancelled" ? "cancelled" : state === "tied" && chairDecision ? "settled" : undefined;
  if (taskToken === undefined || outcome === undefined) return false;
  return (await executions.resume(taskToken, { outcome })) === "resumed";
};

/**
 * Passes on signatures that were saved and not passed on; starts workflows that never began, and anew
 * those that gave up before their decision was published; ends what nobody is left for.
 */
export const healDecisions =
  (world: Pick<World, "clock" | "decisions" | "executions" | "links" | "nominations">) =>
  async ({ attempt }: SweepSteps = sweepSteps()): Promise<number> => {
    const open = await world.decisions.unfinished();
    const reconcile = async (decision: Decision) =>
      (await cancelIfNobodyLeft(world)(decision.id)) || movedOn(world, decision);
    const healed = await fewAtOnce(open, (decision) =>
      attempt("Reconcile decision", () => reconcile(decision), decision.id),
    );
    return healed.filter(Boolean).length;
  };

const movedOn = async (
  { decisions, executions }: Pick<World, "decisions" | "executions">,
  decision: Decision,
): Promise<boolean> => {
  const { state, resumed, runs = 1 } = decision;
  const seconds = secondsFor(stageOf("decision").workingDays);
  const there = await executions.look("decision", decision);
  if (there === "absent") {
    await executions.startDecision(decision, seconds);
    return true;
  }
  if (there === "running") {
    if (state !== "approved" || resumed) return false;
    await resumeDecision({ executions })(decision);
    return true;
  }
  try {
    // Counted first: a start that fails is found absent by the next sweep.
    const next = await decisions.save({ ...decision, runs: runs + 1 });
    await executions.startDecision(next, seconds);
  } catch (error) {
    if (error instanceof StaleWrite) return false; // It has moved on since the list was read.
    throw error;
  }
  return true;
};
