import * as z from "zod";
import { parseMachineName } from "./api/operation.ts";
import { type StateFailure, StateError } from "./errors.ts";
import type { ExecutionPosition } from "./execution.ts";
import type { CompiledExpression, ExpressionScope } from "./language/expressions.ts";
import { checkPayloadSize } from "./language/payload.ts";
import type { TaskState } from "./machine.ts";
import { type TransitionContext, historyEvents, type Transition } from "./transition.ts";

const Seconds = z.int().min(1).max(99_999_999);
const FunctionName = z.string().min(1);

/** Returns the transition that starts one attempt of a Task: its function, payload, new task token and timeouts. */
export async function scheduleTask(
  state: TaskState,
  position: ExecutionPosition,
  about: TransitionContext,
): Promise<Transition> {
  const token = state.token ? about.newToken() : undefined;
  const scope = buildScope(position, about, token === undefined ? {} : { token });
  const seconds = async (query: CompiledExpression | undefined, field: string) =>
    query && (await evaluateField(query, scope, Seconds, field));

  const functionName = await evaluateField(state.functionName, scope, FunctionName, "FunctionName");
  const payload = checkPayloadSize(await state.payload(scope), "the arguments");
  const timeoutSeconds = await seconds(state.timeout, "TimeoutSeconds");
  const heartbeatSeconds = await seconds(state.heartbeat, "HeartbeatSeconds");
  if (timeoutSeconds !== undefined && heartbeatSeconds !== undefined && heartbeatSeconds >= timeoutSeconds) {
    throw new StateError("States.Runtime", "HeartbeatSeconds must be smaller than TimeoutSeconds.");
  }

  const parameters = JSON.stringify({ FunctionName: functionName, Payload: payload });
  return {
    position: {
      ...position,
      step: {
        at: "calling",
        call: about.call,
        functionName,
        payload,
        token,
        deadline: timeoutSeconds === undefined ? undefined : about.now + 1000 * timeoutSeconds,
        heartbeat:
          heartbeatSeconds === undefined
            ? undefined
            : { seconds: heartbeatSeconds, due: about.now + 1000 * heartbeatSeconds },
      },
    },
    events: [
      // Redact the token: read access to the history must not be enough to complete the task.
      historyEvents.scheduled(state.token, token ? parameters.replaceAll(token, "<token>") : parameters, {
        timeoutInSeconds: timeoutSeconds,
        heartbeatInSeconds: heartbeatSeconds,
      }),
      historyEvents.taskStarted(state.token),
    ],
  };
}

type ScopeExtras = {
  readonly result?: unknown;
  readonly failure?: StateFailure;
  readonly token?: string;
};

/** Builds the scope of a state's expressions: its variables and `$states`. */
export const buildScope = (
  position: ExecutionPosition,
  about: TransitionContext,
  extras: ScopeExtras = {},
): ExpressionScope => ({
  ...position.variables,
  states: {
    input: position.input,
    ...("result" in extras && { result: extras.result }),
    ...(extras.failure && { errorOutput: errorOutput(extras.failure) }),
    context: buildContextObject(position, about, extras.token),
  },
});

/** Converts a failure to a catcher's error output, omitting absent fields. */
export const errorOutput = ({ error, cause }: StateFailure) => ({
  ...(error !== undefined && { Error: error }),
  ...(cause !== undefined && { Cause: cause }),
});

const buildContextObject = (position: ExecutionPosition, { execution }: TransitionContext, token?: string) => ({
  Execution: {
    Id: execution.arn,
    Input: execution.input,
    Name: execution.name,
    RoleArn: execution.roleArn,
    StartTime: new Date(execution.startedAt).toISOString(),
    RedriveCount: 0,
  },
  State: {
    EnteredTime: new Date(position.enteredAt).toISOString(),
    Name: position.state,
    RetryCount: position.retries.reduce((sum, count) => sum + count, 0),
  },
  StateMachine: { Id: execution.machineArn, Name: parseMachineName(execution.machineArn) },
  ...(token !== undefined && { Task: { Token: token } }),
});

/** Evaluates a field's expression and checks its type. Throws States.QueryEvaluationError on a mismatch. */
export async function evaluateField<T>(
  query: CompiledExpression,
  scope: ExpressionScope,
  type: z.ZodType<T>,
  field: string,
): Promise<T> {
  const parsed = type.safeParse(await query(scope));
  if (parsed.success) return parsed.data;
  const reason = parsed.error.issues[0]?.message ?? "unexpected value";
  throw new StateError(
    "States.QueryEvaluationError",
    `The expression specified for the field '${field}' gave an unusable value: ${reason}`,
  );
}
