import type { ExecutionPosition } from "./execution.ts";
import type { ExpressionScope } from "./language/expressions.ts";
import { checkPayloadSize } from "./language/payload.ts";
import type { StateExit, CompiledMachine, MachineState } from "./machine.ts";
import { historyEvents, type Transition } from "./transition.ts";

type LeaveStateInput = {
  readonly machine: CompiledMachine;
  readonly position: ExecutionPosition;
  readonly state: MachineState;
  readonly scope: ExpressionScope;
  readonly now: number;
  readonly exit: StateExit;
  readonly next: string | undefined;
  /** The output if the state has no Output field. */
  readonly defaultOutput: unknown;
};

/** Evaluates Assign and Output, both against the old variables, then enters the next state or ends the execution. */
export async function leaveState(input: LeaveStateInput): Promise<Transition> {
  const { machine, position, state, scope, now, exit, next, defaultOutput } = input;
  const assigned = exit.assign ? checkPayloadSize(await exit.assign(scope), "the variables") : {};
  const output = checkPayloadSize(exit.output ? await exit.output(scope) : defaultOutput, "the output");
  const exitedEvent = historyEvents.exited(state.type, position.state, output);
  if (next === undefined) {
    return {
      ending: { status: "SUCCEEDED", output },
      events: [exitedEvent, historyEvents.succeeded(output)],
    };
  }
  const variables = { ...position.variables, ...(typeof assigned === "object" && assigned) };
  const entered = positionAtEntry(machine, next, output, variables, now);
  return { position: entered.position, events: [exitedEvent, ...entered.events] };
}

/** Returns the position and history event for entering a state. */
export function positionAtEntry(
  machine: CompiledMachine,
  name: string,
  input: unknown,
  variables: ExecutionPosition["variables"],
  now: number,
) {
  const state = machine.states.get(name);
  if (!state) throw new Error(`The state machine has no state ${name}`);
  const retries = state.type === "Task" ? state.retry.map(() => 0) : [];
  const position: ExecutionPosition = {
    state: name,
    input,
    variables,
    enteredAt: now,
    retries,
    step: { at: "entering" },
  };
  return { position, events: [historyEvents.entered(state.type, name, input)] };
}
