import * as z from "zod";
import type { VirtualClock } from "../../../host/clock.ts";
import type { Engine } from "../engine.ts";
import type { ExecutionPosition } from "../execution.ts";
import { taskFailed, taskSucceeded } from "../external-transitions.ts";
import { exceedsPayloadLimit } from "../language/payload.ts";
import type { ExecutionStore } from "../stores.ts";
import type { Transition } from "../transition.ts";
import { ApiError, defineOperation } from "./operation.ts";

type Deps = {
  readonly executions: ExecutionStore;
  readonly clock: VirtualClock;
  readonly engine: Engine;
};

const taskToken = z.string().min(1).max(2048);

/** Implements SendTaskSuccess, SendTaskFailure and SendTaskHeartbeat. The first result for a token wins. */
export function taskOperations({ executions, clock, engine }: Deps) {
  const applyToTask = (token: string, toTransition: (position: ExecutionPosition) => Transition) => {
    const execution = executions.findByToken(token);
    if (!execution) throw new ApiError("InvalidToken", "Invalid Token: 'Invalid token'");
    const { step } = execution.position;
    const isOpen =
      execution.status === "RUNNING" && (step.at === "waiting" || step.at === "calling") && step.token === token;
    if (!isOpen || !engine.applyTransition(execution, toTransition(execution.position))) {
      throw new ApiError("TaskTimedOut", "Task Timed Out: 'Provided task does not exist anymore'");
    }
    return {};
  };

  return {
    SendTaskSuccess: defineOperation(z.object({ taskToken, output: z.string() }), ({ taskToken: token, output }) => {
      const result = checkOutput(output);
      return applyToTask(token, (position) => taskSucceeded(position, true, result));
    }),

    SendTaskFailure: defineOperation(
      z.object({
        taskToken,
        error: z.string().max(256).optional(),
        cause: z.string().max(32_768).optional(),
      }),
      ({ taskToken: token, error, cause }) =>
        applyToTask(token, (position) => taskFailed(position, true, { error, cause })),
    ),

    SendTaskHeartbeat: defineOperation(z.object({ taskToken }), ({ taskToken: token }) =>
      applyToTask(token, (position) => heartbeatTransition(position, clock.now())),
    ),
  };
}

function heartbeatTransition(position: ExecutionPosition, now: number): Transition {
  const { step } = position;
  if (step.at !== "waiting" && step.at !== "calling") return { position, events: [] };
  const { heartbeat } = step;
  const next = heartbeat && { ...heartbeat, due: now + 1000 * heartbeat.seconds };
  return { position: { ...position, step: { ...step, heartbeat: next } }, events: [] };
}

function checkOutput(output: string): unknown {
  if (exceedsPayloadLimit(output)) {
    throw new ApiError("ValidationException", "output must not be larger than 262144 bytes");
  }
  try {
    return JSON.parse(output);
  } catch {
    throw new ApiError("InvalidOutput", "Invalid Output: 'not JSON'");
  }
}
