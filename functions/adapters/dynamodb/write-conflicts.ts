import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { TransactionCanceledException, type CancellationReason } from "@aws-sdk/client-dynamodb";

const maxAttempts = 16;
const maxBackoffMs = 1000;

/**
 * Repeats a write that met a transaction on one of its items, with jittered exponential backoff. Such a write changed
 * nothing, and the SDK does not retry it.
 */
export async function retryConflicts<Result>(write: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await write();
    } catch (error) {
      const isConflict =
        isRetryableCancellation(error) || (error instanceof Error && error.name === "TransactionConflictException");
      if (attempt === maxAttempts || !isConflict) throw error;
      await sleep(randomInt(1, Math.min(maxBackoffMs, 25 * 2 ** attempt)));
    }
  }
}

/** Returns the cancellation reason of each item of a cancelled transaction, in order. Empty for any other error. */
export const getCancellationReasons = (error: unknown): (string | undefined)[] =>
  error instanceof TransactionCanceledException
    ? (error.CancellationReasons ?? []).map(({ Code }: CancellationReason) => Code)
    : [];

/** Returns whether a transaction was cancelled by a conflict or throttling, with no failed condition. */
export function isRetryableCancellation(error: unknown): boolean {
  const reasons = getCancellationReasons(error);
  return (
    reasons.some((reason) => reason === "TransactionConflict" || reason === "ThrottlingError") &&
    !reasons.includes("ConditionalCheckFailed")
  );
}
