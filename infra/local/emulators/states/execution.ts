import * as z from "zod";

const nullableText = z.union([z.string(), z.null()]).transform((text) => text ?? undefined);
const nullableTime = z.union([z.number(), z.null()]).transform((at) => at ?? undefined);

export const ExecutionStatus = z.enum(["RUNNING", "SUCCEEDED", "FAILED", "TIMED_OUT", "ABORTED"]);
export type ExecutionStatus = z.infer<typeof ExecutionStatus>;

/** An execution's list entry. `state` is its current or final state. */
export const ExecutionSummary = z.object({
  id: z.number(),
  arn: z.string(),
  machine: z.string(),
  name: z.string(),
  status: ExecutionStatus,
  state: z.string(),
  started: z.number(),
  stopped: nullableTime,
});
export type ExecutionSummary = z.infer<typeof ExecutionSummary>;

/** A stored execution. `moves` counts its saved transitions and `events` its history events. */
export const Execution = ExecutionSummary.extend({
  revision: z.number(),
  role: z.string(),
  input: z.string(),
  output: nullableText,
  error: nullableText,
  cause: nullableText,
  deadline: nullableTime,
  due: nullableTime,
  moves: z.number(),
  events: z.number(),
  position: z.string().transform((text) => ExecutionPosition.parse(JSON.parse(text))),
});
export type Execution = z.infer<typeof Execution>;

const Failure = z.object({ error: z.string().optional(), cause: z.string().optional() });
const Limits = {
  /** When this attempt's TimeoutSeconds expires. */
  deadline: z.number().optional(),
  heartbeat: z.object({ seconds: z.number(), due: z.number() }).optional(),
};

/**
 * An execution's phase within its current state. At `entering`, `succeeded` and `failed` the engine continues by
 * itself; at the others it waits for a function, a task token or a timer.
 */
export const StateStep = z.discriminatedUnion("at", [
  z.object({ at: z.literal("entering") }),
  z.object({
    at: z.literal("calling"),
    call: z.number(),
    functionName: z.string(),
    payload: z.unknown(),
    token: z.string().optional(),
    ...Limits,
  }),
  z.object({ at: z.literal("waiting"), call: z.number(), token: z.string(), ...Limits }),
  z.object({ at: z.literal("retrying"), until: z.number() }),
  z.object({ at: z.literal("sleeping"), until: z.number() }),
  z.object({ at: z.literal("succeeded"), result: z.unknown() }),
  z.object({ at: z.literal("failed"), failure: Failure }),
]);
export type StateStep = z.infer<typeof StateStep>;

/** Everything needed to resume an execution after a crash. */
export const ExecutionPosition = z.object({
  state: z.string(),
  input: z.unknown(),
  variables: z.record(z.string(), z.unknown()),
  enteredAt: z.number(),
  /** The number of retries used by each of the state's retriers. */
  retries: z.array(z.number()),
  step: StateStep,
});
export type ExecutionPosition = z.infer<typeof ExecutionPosition>;

/** Returns when a step's wait, retry delay or timeout expires, in epoch milliseconds. */
export function dueAt(step: StateStep): number | undefined {
  switch (step.at) {
    case "retrying":
    case "sleeping":
      return step.until;
    case "calling":
    case "waiting":
      return earlierOf(step.deadline, step.heartbeat?.due);
    case "entering":
    case "succeeded":
    case "failed":
      return undefined;
  }
}

/** Returns the earlier of two optional times. */
export const earlierOf = (a: number | undefined, b: number | undefined): number | undefined =>
  a === undefined || b === undefined ? (a ?? b) : Math.min(a, b);
