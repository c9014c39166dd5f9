import pRetry from "p-retry";
import { IllegalMove, StaleWrite } from "./pure/errors.ts";

type RetryOptions<Result> = {
  /** Each round has one winner, so this should exceed the number of concurrent writers. */
  readonly maxAttempts?: number;
  /** Narrows which `StaleWrite`s are worth another attempt; by default all are. */
  readonly shouldRetry?: () => boolean | Promise<boolean>;
  /** Supplies the result, or throws another error, when the last attempt also lost. */
  readonly onExhausted?: (conflict: StaleWrite) => Result;
};

/** Exponential backoff with jitter: twelve attempts wait about half a second in all. */
const backoff = {
  minTimeout: 10,
  maxTimeout: 250,
  factor: 1.2,
  randomize: true,
} as const;

/**
 * Runs a read-modify-write under an optimistic lock, and runs it again while it throws `StaleWrite`.
 * The operation must read the record again on every attempt; attempts are numbered from 1.
 *
 * @example
 * await retryOnConflict(async () => {
 *   const session = await sessions.find(id);
 *   return sessions.save({ ...session, note });
 * });
 */
export async function retryOnConflict<Result>(
  operation: (attempt: number) => Promise<Result>,
  { maxAttempts = 12, shouldRetry = () => true, onExhausted }: RetryOptions<NoInfer<Result>> = {},
): Promise<Result> {
  try {
    return await pRetry(operation, {
      ...backoff,
      retries: maxAttempts - 1,
      shouldRetry: ({ error }) => error instanceof StaleWrite && shouldRetry(),
    });
  } catch (error) {
    if (error instanceof StaleWrite && onExhausted) return onExhausted(error);
    throw error;
  }
}

/**
 * For a store that checks a write against a newer state than its caller has read. Its `IllegalMove` then becomes a
 * conflict, so that `retryOnConflict` judges the form again, and can recognise a repeat.
 */
export async function conflictIfOvertaken(write: Promise<void>): Promise<void> {
  try {
    await write;
  } catch (error) {
    if (error instanceof IllegalMove) throw new StaleWrite(error.message, { cause: error });
    throw error;
  }
}
