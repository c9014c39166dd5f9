import { log } from "../../platform/logger.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { reportFailure } from "../../platform/report-failure.ts";

/** Runs the steps of one sweep so that a failure in one does not stop the others. */
export type SweepSteps = {
  /** Resolves to the step's result, or to undefined after logging and counting its error. */
  readonly attempt: <Result>(
    operation: string,
    run: () => Promise<Result>,
    recordId?: string,
  ) => Promise<Result | undefined>;
  readonly failureCount: () => number;
};

/** Creates a runner for the sweep's steps that counts failures. The next sweep retries them. */
export const createSweepSteps = (): SweepSteps => {
  let failureCount = 0;
  return {
    attempt: async (operation, run, recordId) => {
      try {
        return await run();
      } catch (error) {
        if (error instanceof StaleWrite) {
          // A user changed the record during the sweep. That is expected and must raise no alarm.
          log("info", `${operation} lost to a concurrent write`, { recordId }, error);
        } else {
          failureCount += 1;
          reportFailure(error, {
            metric: "SweepFailures",
            operation,
            recordId,
          });
        }
        return undefined;
      }
    },
    failureCount: () => failureCount,
  };
};
