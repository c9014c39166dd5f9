import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  ConditionalCheckFailedException,
  TransactionCanceledException,
  type CancellationReason,
} from "@aws-sdk/client-dynamodb";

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
      if (attempt === maxAttempts || !isPassingConflict(error)) throw error;
      await sleep(randomInt(1, Math.min(maxBackoffMs, 25 * 2 ** attempt)));
    }
  }
}

function isPassingConflict(sdkError: unknown): boolean {
  if (sdkError instanceof Error && sdkError.name === "TransactionConflictException") return true;

  const reasons = readReasons(sdkError);
  const wasBusy = reasons.includes("TransactionConflict") || reasons.includes("ThrottlingError");
  return wasBusy && !reasons.includes("ConditionalCheckFailed");
}

/**
 * Takes an error of the table's client, and returns the cancellation reason of each item of its transaction, in order.
 * Empty unless a transaction was cancelled.
 */
export function getCancellationReasons(error: unknown): (string | undefined)[] {
  return error instanceof Error ? readReasons(error.cause) : [];
}

function readReasons(sdkError: unknown): (string | undefined)[] {
  if (!(sdkError instanceof TransactionCanceledException)) return [];
  return (sdkError.CancellationReasons ?? []).map(({ Code }: CancellationReason) => Code);
}

/** Takes an error of the table's client, and returns whether a condition failed after the SDK had sent the write again. */
export function failedConditionOnRetry(error: unknown): boolean {
  const sdkError = error instanceof Error ? error.cause : undefined;
  return sdkError instanceof ConditionalCheckFailedException && (sdkError.$metadata.attempts ?? 1) > 1;
}
