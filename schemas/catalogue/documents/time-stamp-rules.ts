/**
 * Retry policy for RFC 3161 timestamps, when an authority is configured. No regulation requires them, so if the
 * authority does not respond, the decision is issued without one and its signature says so. With `wait`, the step fails
 * instead and the state machine retries.
 */
export const timeStampRules: TimeStampRules = {
  maxAttempts: 3,
  timeoutSeconds: 5,
  retryDelaySeconds: 1,
  maxClockSkewMinutes: 5,
  onNoResponse: "issue-without",
};

/** Retries, timeouts and allowed clock skew for requests to the timestamp authority. */
export type TimeStampRules = {
  readonly maxAttempts: number;
  readonly timeoutSeconds: number;
  readonly retryDelaySeconds: number;
  readonly maxClockSkewMinutes: number;
  readonly onNoResponse: "issue-without" | "wait";
};
