import { ServiceError } from "../../aws-call.ts";
import {
  failedTask,
  type InvokeTask,
  parseFunctionName,
  createEndpointInvoker,
} from "../../emulators/states/invoke.ts";
import { fromJson } from "../../emulators/states/language/payload.ts";
import type { Invoke } from "./invocation.ts";

/**
 * Returns the task invoker for the Step Functions emulator. The product's functions run locally; any other goes to the
 * external Lambda endpoint, if one is configured.
 */
export function createTaskCaller(
  invoke: Invoke,
  isOwn: (name: string) => boolean,
  lambdaUrl: string | undefined,
): InvokeTask {
  const invokeExternal = lambdaUrl === undefined ? undefined : createEndpointInvoker(lambdaUrl);
  return async (nameOrArn, payload) => {
    const name = parseFunctionName(nameOrArn);
    if (!isOwn(name) && invokeExternal) return invokeExternal(nameOrArn, payload);
    const invocation = await invoke(name, JSON.stringify(payload ?? {}));
    switch (invocation.outcome) {
      case "answered":
        return { payload: fromJson(invocation.payload) };
      case "failed":
        return { payload: invocation.error, error: invocation.error };
      case "throttled":
        return failedTask("Lambda.TooManyRequestsException", "Rate Exceeded.");
      case "unknown":
        return failedTask("Lambda.ResourceNotFoundException", `Function not found: ${nameOrArn}`);
    }
  };
}

/** Wraps `invoke` so that it takes and returns plain values and throws `ServiceError` on failure. */
export const invokeOrThrow =
  (invoke: Invoke) =>
  async (name: string, payload: unknown): Promise<unknown> => {
    const invocation = await invoke(name, JSON.stringify(payload ?? {}));
    if (invocation.outcome === "answered") return fromJson(invocation.payload);
    if (invocation.outcome === "failed") {
      throw new ServiceError(invocation.error.errorType, invocation.error.errorMessage);
    }
    throw new ServiceError(invocation.outcome, `the function ${name} is ${invocation.outcome}`);
  };
