import * as z from "zod";
import { scanPageRows, workTable } from "#schemas/runtime/tables.ts";
import type { Access } from "../access.ts";
import { createAwsCaller, ServiceError } from "../aws-call.ts";
import type { VirtualClock } from "./clock.ts";
import { localConfig } from "./local-config.ts";

const hourMs = 3_600_000;
/** DynamoDB typically deletes an expired item within two days. Each run scans the whole table. */
const periodMs = 48 * hourMs;

/**
 * Runs `expire` an hour after the start, because a host may never run for a whole period, and then periodically.
 * Disposing waits for a run in progress.
 */
export function scheduleExpiry(clock: VirtualClock, expire: (signal: AbortSignal) => Promise<void>): AsyncDisposable {
  const stopped = new AbortController();
  let running = Promise.resolve();
  let cancel: () => void = () => undefined;
  const arm = (due: number) => {
    cancel = clock.at(due, async () => {
      // One run at the end of an advance does the work of all those within it.
      const end = clock.currentAdvance()?.to ?? due;
      if (end > due) {
        arm(end);
        return;
      }
      arm(clock.now() + periodMs);
      running = expire(stopped.signal);
      await running;
    });
  };
  arm(clock.now() + hourMs);
  return {
    [Symbol.asyncDispose]: async () => {
      cancel();
      stopped.abort();
      // The clock has already logged a failure.
      await Promise.allSettled([running]);
    },
  };
}

const Key = z.record(z.string(), z.unknown());
const ScanPage = z.object({ Items: z.array(Key), LastEvaluatedKey: Key.optional() });

/** Applies the work table's TTL. The database's own would not follow the host's clock. */
export async function deleteExpiredItems(
  { url, access }: { readonly url: string; readonly access: Access },
  nowMs: number,
  signal: AbortSignal,
): Promise<void> {
  const call = createAwsCaller({ url, name: "dynamodb", target: "DynamoDB_20120810" }, access);
  const common = {
    TableName: localConfig.tables.work,
    ExpressionAttributeNames: { "#ttl": workTable.timeToLive },
    ExpressionAttributeValues: { ":now": { N: String(Math.floor(nowMs / 1000)) } },
  };
  let ExclusiveStartKey: z.infer<typeof Key> | undefined;
  do {
    const page = ScanPage.parse(
      await call("Scan", {
        ...common,
        Limit: scanPageRows,
        FilterExpression: "#ttl < :now",
        ProjectionExpression: `${workTable.partitionKey}, ${workTable.sortKey}`,
        ExclusiveStartKey,
      }),
    );
    for (const key of page.Items) {
      if (signal.aborted) return;
      try {
        await call("DeleteItem", { ...common, Key: key, ConditionExpression: "#ttl < :now" });
      } catch (error) {
        const wasRenewed = error instanceof ServiceError && error.name === "ConditionalCheckFailedException";
        if (!wasRenewed) throw error;
      }
    }
    ExclusiveStartKey = page.LastEvaluatedKey;
  } while (ExclusiveStartKey && !signal.aborted);
}
