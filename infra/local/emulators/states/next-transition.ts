import * as z from "zod";
import { type StateFailure, matchesError, StateError } from "./errors.ts";
import type { Retrier } from "./language/definition.ts";
import type { CompiledExpression, ExpressionScope } from "./language/expressions.ts";
import { leaveState } from "./leave-state.ts";
import type { ChoiceState, FailState, MachineState, WaitState } from "./machine.ts";
import { errorOutput, scheduleTask, buildScope, evaluateField } from "./schedule-task.ts";
import { historyEvents, type TransitionInput, type Transition } from "./transition.ts";

/** Computes an execution's next automatic transition, or undefined if it is waiting. Saves nothing. */
export async function nextTransition(current: TransitionInput): Promise<Transition | undefined> {
  const { machine, position } = current;
  const state = machine.states.get(position.state);
  if (!state) throw new Error(`The state machine has no state ${position.state}`);
  try {
    return await computeTransition(state, current);
  } catch (thrown) {
    if (!(thrown instanceof StateError)) throw thrown;
    const { failure } = thrown;
    const event = historyEvents.evaluationFailed(position.state, failure);
    // A failure during error handling is not handled again.
    if (position.step.at === "failed") {
      const end = failExecution(failure);
      return { ...end, events: [event, ...end.events] };
    }
    return { position: { ...position, step: { at: "failed", failure } }, events: [event] };
  }
}

async function computeTransition(state: MachineState, current: TransitionInput): Promise<Transition | undefined> {
  const { machine, position, context } = current;
  const { step } = position;
  switch (step.at) {
    case "entering":
      return enterState(state, current);
    case "failed":
      return failState(state, current, step.failure);
    case "succeeded": {
      if (state.type !== "Task" && state.type !== "Wait")
        throw new Error(`A ${state.type} state cannot be at step "succeeded"`);
      const { result } = step;
      const task = state.type === "Task";
      return leaveState({
        machine,
        position,
        state,
        scope: buildScope(position, context, task ? { result } : {}),
        now: context.now,
        exit: state.exit,
        next: state.next,
        defaultOutput: task ? result : position.input,
      });
    }
    case "calling":
    case "waiting":
    case "retrying":
    case "sleeping":
      return undefined;
  }
}

/** Handles a failure with a retry, a catcher, or by failing the execution. */
async function failState(
  state: MachineState,
  { machine, position, context }: TransitionInput,
  failure: StateFailure,
): Promise<Transition> {
  if (state.type !== "Task") return failExecution(failure);

  // Only the first matching retrier applies, even when its attempts are exhausted.
  const index = state.retry.findIndex(({ ErrorEquals }) => matchesError(ErrorEquals, failure));
  const retrier = state.retry[index];
  const used = position.retries[index] ?? 0;
  if (retrier && used < retrier.MaxAttempts) {
    const until = context.now + retryDelayMs(retrier, used, context.random);
    const retries = position.retries.with(index, used + 1);
    return { position: { ...position, retries, step: { at: "retrying", until } }, events: [] };
  }

  const catcher = state.catchers.find(({ names }) => matchesError(names, failure));
  if (!catcher) return failExecution(failure);
  return leaveState({
    machine,
    position,
    state,
    scope: buildScope(position, context, { failure }),
    now: context.now,
    exit: catcher.exit,
    next: catcher.next,
    defaultOutput: errorOutput(failure),
  });
}

const failExecution = (failure: StateFailure): Transition => ({
  ending: { status: "FAILED", failure },
  events: [historyEvents.failed(failure)],
});

function retryDelayMs(retrier: Retrier, used: number, random: () => number) {
  const grown = retrier.IntervalSeconds * retrier.BackoffRate ** used;
  const seconds = Math.min(grown, retrier.MaxDelaySeconds ?? Infinity, 99_999_999);
  return Math.round(1000 * seconds * (retrier.JitterStrategy === "FULL" ? random() : 1));
}

/** Runs a state until it exits, waits or has a function to call. */
function enterState(state: MachineState, current: TransitionInput): Promise<Transition> {
  const { machine, position, context } = current;
  const scope = buildScope(position, context);
  const leaving = {
    machine,
    position,
    state,
    scope,
    now: context.now,
    defaultOutput: position.input,
  };
  switch (state.type) {
    case "Pass":
      return leaveState({ ...leaving, exit: state.exit, next: state.next });
    case "Succeed":
      return leaveState({ ...leaving, exit: state.exit, next: undefined });
    case "Fail":
      return runFailState(state, scope);
    case "Choice":
      return choose(state, scope).then((branch) => leaveState({ ...leaving, ...branch }));
    case "Wait":
      return wakeTime(state, scope, context.now).then((until) =>
        until <= context.now
          ? leaveState({ ...leaving, exit: state.exit, next: state.next })
          : { position: { ...position, step: { at: "sleeping", until } }, events: [] },
      );
    case "Task":
      return scheduleTask(state, position, context);
  }
}

async function choose(state: ChoiceState, scope: ExpressionScope) {
  for (const rule of state.rules) {
    if (await evaluateField(rule.condition, scope, z.boolean(), "Condition")) return rule;
  }
  if (state.otherwise) return state.otherwise;
  throw new StateError("States.NoChoiceMatched", "No rule matched and there is no Default.");
}

async function runFailState(state: FailState, scope: ExpressionScope): Promise<Transition> {
  const evaluateText = async (query: CompiledExpression | undefined, field: string) =>
    query && (await evaluateField(query, scope, z.string(), field));
  const failure = {
    error: await evaluateText(state.error, "Error"),
    cause: await evaluateText(state.cause, "Cause"),
  };
  return { ending: { status: "FAILED", failure }, events: [historyEvents.failed(failure)] };
}

const Seconds = z.int().min(0).max(99_999_999);
const Timestamp = z.iso.datetime({ offset: true });

const wakeTime = async (state: WaitState, scope: ExpressionScope, now: number) =>
  "seconds" in state
    ? now + 1000 * (await evaluateField(state.seconds, scope, Seconds, "Seconds"))
    : Date.parse(await evaluateField(state.timestamp, scope, Timestamp, "Timestamp"));
