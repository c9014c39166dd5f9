import type { Retrier } from "./language/definition.ts";
import type { CompiledExpression } from "./language/expressions.ts";

/** The Assign and Output of a state, choice rule or catcher. Both are evaluated against the old variables. */
export type StateExit = {
  readonly assign?: CompiledExpression | undefined;
  readonly output?: CompiledExpression | undefined;
};

/** A state that continues with `next`, or ends the execution if there is none. */
type WithNext = { readonly exit: StateExit; readonly next: string | undefined };

/** A compiled Task state. `token` is set if it waits for a task token. */
export type TaskState = WithNext & {
  readonly type: "Task";
  readonly token: boolean;
  readonly functionName: CompiledExpression;
  readonly payload: CompiledExpression;
  readonly timeout: CompiledExpression | undefined;
  readonly heartbeat: CompiledExpression | undefined;
  readonly retry: readonly Retrier[];
  readonly catchers: readonly {
    readonly names: readonly string[];
    readonly exit: StateExit;
    readonly next: string;
  }[];
};

export type WaitState = WithNext & { readonly type: "Wait" } & (
    | { readonly seconds: CompiledExpression }
    | { readonly timestamp: CompiledExpression }
  );

/** A compiled Choice state. `otherwise` is its Default. */
export type ChoiceState = {
  readonly type: "Choice";
  readonly rules: readonly {
    readonly condition: CompiledExpression;
    readonly exit: StateExit;
    readonly next: string;
  }[];
  readonly otherwise: { readonly exit: StateExit; readonly next: string } | undefined;
};

export type FailState = {
  readonly type: "Fail";
  readonly error: CompiledExpression | undefined;
  readonly cause: CompiledExpression | undefined;
};

/** A state with all its expressions compiled. */
export type MachineState =
  | (WithNext & { readonly type: "Pass" })
  | WaitState
  | TaskState
  | ChoiceState
  | { readonly type: "Succeed"; readonly exit: StateExit }
  | FailState;

export type CompiledMachine = {
  readonly startAt: string;
  readonly timeoutSeconds: number | undefined;
  readonly states: ReadonlyMap<string, MachineState>;
};
