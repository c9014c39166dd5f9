/** The CloudWatch namespace of the product's own metrics. */
export const metricNamespace = "SuyTon";

/** The `service` field of log entries and the only dimension of the functions' metrics. */
export const serviceName = "suy-ton";

/** Counts of errors that a function caught and continued after. */
export const failureMetrics = [
  "SweepFailures",
  "MailFailures",
  "ResumeFailures",
  "CheckpointFailures",
  "FollowUpFailures",
  "TimestampFailures",
] as const;

export type FailureMetric = (typeof failureMetrics)[number];

/** Every metric that functions publish. infra/monitors.ts puts it on the dashboard of both hosts. */
export type ProductMetric = OperationMetric | FailureMetric | "HandledErrors";

/** Measurements of problems that raise no error, with their units. */
export const operationMetrics = {
  OldestUnsentMailAge: "Seconds",
  SilentVotes: "Count",
  VotingOutages: "Count",
  SendingHeld: "Count",
  PublicMailLimited: "Count",
} as const;

export type OperationMetric = keyof typeof operationMetrics;
