import { Metrics, MetricUnit } from "@aws-lambda-powertools/metrics";
import {
  metricNamespace,
  operationMetrics,
  serviceName,
  type FailureMetric,
  type OperationMetric,
  type ProductMetric,
} from "#schemas/runtime/metrics.ts";
import { log } from "./logger.ts";
import { once } from "./request-cache.ts";

type Failure = {
  readonly metric: FailureMetric;
  /** What was attempted, such as "Resume session workflow". */
  readonly operation: string;
  readonly recordId?: string | undefined;
};

// Each count is written at once, so it survives an invocation that later times out.
const metrics = once(
  () =>
    new Metrics({
      // A trial has its own, so that its failures raise no alarm of a real stack.
      namespace: process.env["POWERTOOLS_METRICS_NAMESPACE"] ?? metricNamespace,
      serviceName,
      singleMetric: true,
    }),
);

/**
 * Logs and counts an error that the caller catches and continues after.
 *
 * @example
 * } catch (error) {
 *   reportFailure(error, { metric: "MailFailures", operation: "Send email", recordId: id });
 * }
 */
export function reportFailure(error: unknown, { metric, operation, recordId }: Failure): void {
  const fields = recordId === undefined ? { metric } : { metric, recordId };
  log("error", `${operation} failed`, fields, error);
  metrics().addMetric(metric, MetricUnit.Count, 1);
}

/** Reports that a workflow could not be resumed after its record was saved. */
export function reportResumeFailure(error: unknown, recordId: string): void {
  reportFailure(error, {
    metric: "ResumeFailures",
    operation: "Resume workflow",
    recordId,
  });
}

/**
 * Logs and counts an error that has a planned outcome, such as a library rejecting a user's file. It raises no alarm,
 * because a user can cause it at will.
 */
export function reportHandledError(error: unknown, operation: string): void {
  const metric: ProductMetric = "HandledErrors";
  log("warn", `${operation} failed`, { metric }, error);
  metrics().addMetric(metric, MetricUnit.Count, 1);
}

/** Logs a timeout without counting it. Use it only if the work is retried, and another metric tells if it never ends. */
export function reportTimeout(error: unknown, { operation, recordId }: Omit<Failure, "metric">): void {
  log("warn", `${operation} timed out`, { recordId }, error);
}

export function recordMetric(metric: OperationMetric, value: number): void {
  metrics().addMetric(metric, operationMetrics[metric], value);
}
