/** A state's failure, as Retry and Catch see it. A task may fail without an error name or cause. */
export type StateFailure = {
  readonly error?: string | undefined;
  readonly cause?: string | undefined;
};

/** Thrown while a state runs. `failure.error` is matched against `ErrorEquals`. */
export class StateError extends Error {
  override readonly name = "StateError";
  readonly failure: StateFailure;

  constructor(error: string, cause: string) {
    super(`${error}: ${cause}`);
    this.failure = { error, cause };
  }
}

/**
 * Step Functions reports a missed heartbeat as States.Timeout, but States.HeartbeatTimeout also catches it. This cause
 * identifies it.
 */
export const missedHeartbeatCause = "The task did not send a heartbeat in time.";

const terminalErrors = ["States.DataLimitExceeded", "States.Runtime"];

/** Whether any name in an `ErrorEquals` list matches a failure. */
export const matchesError = (names: readonly string[], { error = "", cause }: StateFailure): boolean =>
  names.some((name) => {
    switch (name) {
      case error:
        return true;
      case "States.ALL":
        return !terminalErrors.includes(error);
      case "States.TaskFailed":
        return error !== "States.Timeout" && !terminalErrors.includes(error);
      case "States.HeartbeatTimeout":
        return error === "States.Timeout" && cause === missedHeartbeatCause;
      default:
        return false;
    }
  });
