import type { StateFailure } from "./errors.ts";
import type { ExecutionPosition } from "./execution.ts";
import type { CompiledMachine } from "./machine.ts";

export type ExecutionEnding =
  | { readonly status: "SUCCEEDED"; readonly output: unknown }
  | { readonly status: "FAILED" | "TIMED_OUT" | "ABORTED"; readonly failure: StateFailure };

/**
 * One step of an execution: its new position or ending, and its history events. It is saved atomically before anything
 * else happens.
 */
export type Transition = { readonly events: readonly HistoryEvent[] } & (
  | { readonly position: ExecutionPosition }
  | { readonly ending: ExecutionEnding }
);

/** The inputs of a transition other than the machine and the position: time, execution details and randomness. */
export type TransitionContext = {
  readonly now: number;
  readonly execution: {
    readonly arn: string;
    readonly name: string;
    readonly input: unknown;
    readonly startedAt: number;
    readonly roleArn: string;
    readonly machineArn: string;
  };
  /** The id of the next task call, unique within the execution. */
  readonly call: number;
  readonly newToken: () => string;
  readonly random: () => number;
};

/** Everything needed to compute an execution's next transition. */
export type TransitionInput = {
  readonly machine: CompiledMachine;
  readonly position: ExecutionPosition;
  readonly context: TransitionContext;
};

/** An execution history event as GetExecutionHistory returns it, without id and timestamp. */
export type HistoryEvent = { readonly type: string; readonly details?: Details };
type Details = { readonly key: string; readonly value: Readonly<Record<string, unknown>> };

const toJson = (value: unknown) => JSON.stringify(value);
const resource = (token: boolean) => ({
  resourceType: "lambda",
  resource: token ? "invoke.waitForTaskToken" : "invoke",
});
const event = (
  type: string,
  value: Details["value"],
  key = `${type.charAt(0).toLowerCase()}${type.slice(1)}EventDetails`,
): HistoryEvent => ({
  type,
  details: { key, value },
});

export const historyEvents = {
  started: (input: unknown, roleArn: string) => event("ExecutionStarted", { input: toJson(input), roleArn }),
  entered: (type: string, name: string, input: unknown) =>
    event(`${type}StateEntered`, { name, input: toJson(input) }, "stateEnteredEventDetails"),
  exited: (type: string, name: string, output: unknown) =>
    event(`${type}StateExited`, { name, output: toJson(output) }, "stateExitedEventDetails"),
  scheduled: (token: boolean, parameters: string, limits: Readonly<Record<string, unknown>>) =>
    event("TaskScheduled", {
      ...resource(token),
      region: "ap-southeast-1",
      parameters,
      ...limits,
    }),
  taskStarted: (token: boolean) => event("TaskStarted", resource(token)),
  submitted: (output: unknown) => event("TaskSubmitted", { ...resource(true), output: toJson(output) }),
  taskSucceeded: (token: boolean, output: unknown) =>
    event("TaskSucceeded", { ...resource(token), output: toJson(output) }),
  taskFailed: (token: boolean, failure: StateFailure) => event("TaskFailed", { ...resource(token), ...failure }),
  taskTimedOut: (token: boolean, failure: StateFailure) => event("TaskTimedOut", { ...resource(token), ...failure }),
  evaluationFailed: (state: string, failure: StateFailure) => event("EvaluationFailed", { ...failure, state }),
  succeeded: (output: unknown) => event("ExecutionSucceeded", { output: toJson(output) }),
  failed: (failure: StateFailure) => event("ExecutionFailed", failure),
  aborted: (failure: StateFailure) => event("ExecutionAborted", failure),
  timedOut: (failure: StateFailure) => event("ExecutionTimedOut", failure),
} as const;
