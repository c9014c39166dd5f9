import { setImmediate } from "node:timers/promises";
import { TransactionCanceledException } from "@aws-sdk/client-dynamodb";
import { TooLarge } from "#functions/platform/pure/errors.ts";
import { getRequestScope } from "#functions/platform/request-cache.ts";
import { combineTransactions, type TableWrite } from "./table-writes.ts";

type Commit = (writes: readonly TableWrite[]) => Promise<void>;

type Batch = {
  readonly members: (readonly TableWrite[])[];
  /** False if nothing was written, and each member must be committed on its own. */
  readonly isCommitted: Promise<boolean>;
};

/** DynamoDB wrote nothing: a member failed or is invalid, or together they exceed 4 MB. */
const isRefusal = (error: unknown): boolean =>
  error instanceof Error &&
  (error instanceof TooLarge ||
    error.cause instanceof TransactionCanceledException ||
    error.name === "ValidationException");

/**
 * Sends the transactions that one request starts concurrently as one, as when a step applies a result to many
 * nominations. Separately they would also conflict on the totals that they share. Each caller gets its own outcome: if
 * DynamoDB refuses the batch, its members are sent one by one.
 */
export function createBatchWriter(commit: Commit): Commit {
  const openBatches = new WeakMap<object, Batch>();

  const flush = async (scope: object, members: Batch["members"]): Promise<boolean> => {
    // Yield, so that concurrent callers can join this batch.
    await setImmediate();
    openBatches.delete(scope);
    const combined = members.length > 1 ? combineTransactions(members) : undefined;
    if (!combined) return false;
    try {
      await commit(combined);
      return true;
    } catch (error) {
      if (isRefusal(error)) return false;
      // After a lost response the batch may have been written, so it must not be repeated here.
      throw error;
    }
  };

  return async (writes) => {
    const scope = getRequestScope();
    if (!scope) return commit(writes);
    let batch = openBatches.get(scope);
    if (!batch) {
      const members: Batch["members"] = [];
      batch = { members, isCommitted: flush(scope, members) };
      openBatches.set(scope, batch);
    }
    batch.members.push(writes);
    if (!(await batch.isCommitted)) await commit(writes);
  };
}
