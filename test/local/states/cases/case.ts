type States = Readonly<Record<string, object>>;

/** A step after the execution starts: answer a task token, fail it, or advance the clock. */
type CaseStep =
  | { readonly answer: unknown; readonly of?: string }
  | { readonly refuse: string; readonly cause?: string }
  | { readonly seconds: number };

/** A small state machine and its expected outcome. Only the fields in `expect` are compared. */
export type MachineCase = {
  readonly title: string;
  readonly start: string;
  readonly limit?: number;
  readonly states: States;
  readonly input?: unknown;
  /** Each function's results, in call order. An Error is thrown instead of returned. */
  readonly tasks?: Readonly<Record<string, readonly unknown[]>>;
  readonly then?: readonly CaseStep[];
  readonly expect: {
    readonly status?: string;
    readonly output?: unknown;
    readonly error?: string;
    readonly cause?: string;
    readonly visited?: readonly string[];
    /** Payloads that each function was called with. */
    readonly calls?: Readonly<Record<string, readonly unknown[]>>;
  };
};

/** Builds a Task state that invokes the function `name`. */
export const invokeState = (name: string, rest: object, payload: unknown = "{% $states.input %}") => ({
  Type: "Task",
  Resource: "arn:aws:states:::lambda:invoke",
  Arguments: { FunctionName: name, Payload: payload },
  ...rest,
});

/** Builds a Task state that invokes a function and waits for its task token. */
export const waitForTokenState = (name: string, rest: object) => ({
  ...invokeState(name, rest, { taskToken: "{% $states.context.Task.Token %}" }),
  Resource: "arn:aws:states:::lambda:invoke.waitForTaskToken",
});

/** Builds a final Pass state with the given output. */
export const finalState = (Output: unknown) => ({ Type: "Pass", Output, End: true });
