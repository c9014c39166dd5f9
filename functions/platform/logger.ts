import { AsyncLocalStorage } from "node:async_hooks";
import { Logger } from "@aws-lambda-powertools/logger";
import { serviceName } from "#schemas/runtime/metrics.ts";
import { describeError } from "./describe-error.ts";
import { once } from "./request-cache.ts";

/** What every log entry of one invocation carries. */
type LogContext = {
  readonly handler: string;
  readonly requestId: string;
  /** API Gateway's id of the request, which the access log has too. */
  readonly apiRequestId?: string;
  readonly recordId?: string | undefined;
};

/** Ids, counts and statuses only: never payloads, paths, people or tokens. */
type LogFields = Readonly<Record<string, string | number | undefined>>;

const logger = once(() => new Logger({ serviceName }));

// Powertools' injectLambdaContext keeps one context per logger. The embedded host runs overlapping invocations in one
// instance, where that would log another invocation's request id.
const logContext = new AsyncLocalStorage<LogContext>();

/** Runs an invocation so that everything it logs carries `context`. */
export const withLogContext = <Result>(context: LogContext, run: () => Result): Result => logContext.run(context, run);

/**
 * Writes one JSON log entry. `error` is reduced to what `describeError` considers safe.
 *
 * @example log("warn", "Webhook did not respond", { recordId: webhook.id }, error);
 */
export function log(level: "info" | "warn" | "error", message: string, fields: LogFields = {}, error?: unknown): void {
  logger()[level](message, {
    ...logContext.getStore(),
    ...fields,
    ...(error !== undefined && { error: describeError(error) }),
  });
}
