import type middy from "@middy/core";
import type { Context } from "aws-lambda";
import { log } from "#functions/platform/logger.ts";

type Timing = { startedAt?: number };

/**
 * Logs one entry per invocation, with its duration and any error. With `statusOf`, an error that was mapped to a status
 * below 500 is the caller's mistake and is logged at level INFO.
 */
export function logInvocation<Result>(
  statusOf?: (response: Result) => number | undefined,
): middy.MiddlewareObj<unknown, Result, Error, Context, Timing> {
  const logOutcome: middy.MiddlewareFn<unknown, Result, Error, Context, Timing> = (request) => {
    const { response, error, internal } = request;
    const status = response ? statusOf?.(response) : undefined;
    const hasFailed = status === undefined ? error !== undefined : status >= 500;
    const fields = {
      status,
      durationMs: Math.round(performance.now() - (internal.startedAt ?? 0)),
    };

    if (hasFailed) log("error", "Invocation failed", fields, error);
    else log("info", "Invocation finished", { ...fields, rejectedAs: error?.name });
  };

  return {
    before: ({ internal }) => {
      internal.startedAt = performance.now();
    },
    after: logOutcome,
    onError: logOutcome,
  };
}
