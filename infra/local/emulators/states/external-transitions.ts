import { type StateFailure, missedHeartbeatCause } from "./errors.ts";
import { dueAt, type Execution, type ExecutionPosition, type StateStep } from "./execution.ts";
import type { TaskResult } from "./invoke.ts";
import { exceedsPayloadLimit } from "./language/payload.ts";
import { type ExecutionEnding, historyEvents, type Transition } from "./transition.ts";

type Calling = Extract<StateStep, { at: "calling" }>;

/** Returns the transition for a task function's result: success, failure, or waiting for the task token. */
export function transitionAfterCall(position: ExecutionPosition, step: Calling, taskResult: TaskResult): Transition {
  const token = step.token !== undefined;
  if (taskResult.error) return taskFailed(position, token, toFailure(taskResult.error));
  const result = {
    ExecutedVersion: "$LATEST",
    Payload: taskResult.payload ?? null,
    StatusCode: 200,
  };
  if (exceedsPayloadLimit(JSON.stringify(result))) {
    return taskFailed(position, token, {
      error: "States.DataLimitExceeded",
      cause: "The result of the function is larger than 262144 bytes.",
    });
  }
  if (step.token === undefined) return taskSucceeded(position, false, result);
  const { call, deadline, heartbeat } = step;
  return {
    position: {
      ...position,
      step: { at: "waiting", call, token: step.token, deadline, heartbeat },
    },
    events: [historyEvents.submitted(result)],
  };
}

/** Returns the transition for a task that succeeded, through its function or SendTaskSuccess. */
export const taskSucceeded = (position: ExecutionPosition, token: boolean, result: unknown): Transition => ({
  position: { ...position, step: { at: "succeeded", result } },
  events: [historyEvents.taskSucceeded(token, result)],
});

/** Returns the transition for a task that failed, through its function or SendTaskFailure. */
export const taskFailed = (position: ExecutionPosition, token: boolean, failure: StateFailure): Transition => ({
  position: { ...position, step: { at: "failed", failure } },
  events: [historyEvents.taskFailed(token, failure)],
});

/** Returns the transition that aborts or times out an execution. No catcher applies. */
export function stopTransition(status: "ABORTED" | "TIMED_OUT", failure: StateFailure): Transition {
  const ending: ExecutionEnding = { status, failure };
  const event = status === "ABORTED" ? historyEvents.aborted(failure) : historyEvents.timedOut(failure);
  return { ending, events: [event] };
}

/** Returns the transition for an execution whose wait, retry delay or timeout has expired. */
export function transitionWhenDue({ position, deadline = Infinity }: Execution, now: number): Transition {
  const { step } = position;
  const due = dueAt(step) ?? Infinity;
  if (deadline <= now && deadline <= due) return stopTransition("TIMED_OUT", {});
  switch (step.at) {
    case "retrying":
      return { position: { ...position, step: { at: "entering" } }, events: [] };
    case "sleeping":
      return { position: { ...position, step: { at: "succeeded", result: null } }, events: [] };
    case "calling":
    case "waiting":
      return timeoutTransition(position, step, now);
    case "entering":
    case "succeeded":
    case "failed":
      throw new Error(`No timer can be due at step "${step.at}"`);
  }
}

function timeoutTransition(
  position: ExecutionPosition,
  step: Extract<StateStep, { at: "calling" | "waiting" }>,
  now: number,
): Transition {
  const isHeartbeatLate = step.heartbeat !== undefined && step.heartbeat.due <= now;
  const isPastDeadline = step.deadline !== undefined && step.deadline <= now;
  const failure = {
    error: "States.Timeout",
    cause: isHeartbeatLate && !isPastDeadline ? missedHeartbeatCause : "The task took longer than TimeoutSeconds.",
  };
  return {
    position: { ...position, step: { at: "failed", failure } },
    events: [historyEvents.taskTimedOut(step.token !== undefined, failure)],
  };
}

// The cause is plain text for Lambda service errors, and the error JSON for function errors.
const toFailure = (error: NonNullable<TaskResult["error"]>): StateFailure => ({
  error: error.errorType,
  cause: error.errorType.startsWith("Lambda.") ? error.errorMessage : JSON.stringify(error),
});
