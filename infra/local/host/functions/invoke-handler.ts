import { currentInvocation } from "./current-invocation.ts";
import { toFunctionError } from "./function-error.ts";
import type { FunctionError, Invocation } from "./invocation.ts";
import type { Handler } from "./load-bundle.ts";

type Call = {
  readonly name: string;
  readonly payload: string;
  readonly requestId: string;
  /** Seconds. */
  readonly timeout: number;
  /** Megabytes. */
  readonly memory: number;
};

const maxResponseBytes = 6 * 1024 * 1024;

/** Invokes a handler with Lambda's timeout, response size limit and error format. Never rejects. */
export async function invokeHandler(handler: Handler, call: Call): Promise<Invocation> {
  const { name, requestId, timeout } = call;
  const deadline = Date.now() + timeout * 1000;
  const outcome = Promise.withResolvers<Invocation>();
  const timer = setTimeout(() => {
    outcome.resolve(failed(timeoutError(requestId, timeout)));
  }, timeout * 1000);
  const store = { name, requestId, fail: createFailCallback(outcome.resolve) };
  currentInvocation
    .run(store, async (): Promise<unknown> => {
      return await handler(parseEvent(call), createLambdaContext(call, deadline));
    })
    .then(
      (result) => {
        outcome.resolve(toInvocation(result));
      },
      (error: unknown) => {
        outcome.resolve(failed(toFunctionError(error)));
      },
    );
  try {
    return await outcome.promise;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Defined outside `invokeHandler` so that it does not close over the handler. An open connection retains the async
 * store of the call that opened it, which would keep a discarded function in memory.
 */
const createFailCallback = (resolve: (invocation: Invocation) => void) => (error: unknown) => {
  resolve(failed(uncaughtError(error)));
};

const parseEvent = ({ payload }: Call): unknown => (payload === "" ? {} : JSON.parse(payload));

const createLambdaContext = ({ name, requestId, memory }: Call, deadline: number) => ({
  functionName: name,
  functionVersion: "$LATEST",
  invokedFunctionArn: `arn:aws:lambda:local:000000000000:function:${name}`,
  memoryLimitInMB: String(memory),
  awsRequestId: requestId,
  logGroupName: `/aws/lambda/${name}`,
  logStreamName: "local",
  callbackWaitsForEmptyEventLoop: true,
  getRemainingTimeInMillis: () => Math.max(0, deadline - Date.now()),
});

function toInvocation(result: unknown): Invocation {
  let payload: string;
  try {
    payload = result === undefined ? "null" : JSON.stringify(result);
  } catch (error) {
    return failed({ ...toFunctionError(error), errorType: "Runtime.MarshalError" });
  }
  if (Buffer.byteLength(payload) <= maxResponseBytes) return { outcome: "answered", payload };
  return failed({
    errorType: "Function.ResponseSizeTooLarge",
    errorMessage: `Response payload size exceeded maximum allowed payload size (${maxResponseBytes} bytes).`,
  });
}

const failed = (error: FunctionError): Invocation => ({ outcome: "failed", error });

const timeoutError = (requestId: string, seconds: number): FunctionError => ({
  errorType: "Sandbox.Timedout",
  errorMessage: `RequestId: ${requestId} Error: Task timed out after ${seconds.toFixed(2)} seconds`,
});

function uncaughtError(error: unknown): FunctionError {
  const { errorType, errorMessage, trace } = toFunctionError(error);
  return {
    errorType: "Runtime.UnhandledPromiseRejection",
    errorMessage: `${errorType}: ${errorMessage}`,
    ...(trace && { trace }),
  };
}
