import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches, splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { PendingHeadStore } from "#functions/ports/audit.ts";
import { ChainHead } from "#schemas/audit/checkpoint.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { getCancellationReasons } from "../write-conflicts.ts";

/** Heads removed from the pending list per transaction. */
const batchSize = 50;

/** Builds the write that records a hash chain's new head. The head stays pending until a checkpoint includes it. */
export const buildChainHeadWrite = (head: ChainHead): TableWrite => ({
  put: {
    ...buildHeadItem(head),
    duePK: indexPartitions.dueOf("HEADS"),
    dueSK: `${head.kind}#${head.id}`,
  },
});

/** Builds the write that queues a finished record's hash for the next checkpoint. Empty if there is no hash yet. */
export const buildFinalHashWrites = (id: string, head: string | undefined): TableWrite[] =>
  head === undefined ? [] : [buildChainHeadWrite({ kind: "record", id, count: 1, head })];

/** Creates the DynamoDB store of chain heads that changed since the last checkpoint. */
export function dynamoPendingHeads(table: WorkTable): PendingHeadStore {
  const clearPending = async (heads: readonly ChainHead[]): Promise<void> => {
    try {
      await table.write(heads.map((head) => ({ put: buildHeadItem(head), when: { version: head.count } })));
    } catch (error) {
      // Heads that changed, or are being changed, stay pending for the next checkpoint.
      const reasons = getCancellationReasons(error);
      if (reasons.length === 0 && !(error instanceof StaleWrite)) throw error;
      const unchanged = heads.filter((_, index) => reasons[index] === "None");
      if (unchanged.length > 0) await clearPending(unchanged);
    }
  };

  return {
    listAll: () =>
      table.queryAllLagging(ChainHead, {
        index: "byDue",
        partition: indexPartitions.dueOf("HEADS"),
        isRechecked: true,
      }),
    markCheckpointed: async (heads) => {
      await mapInBatches(splitIntoBatches(heads, batchSize), clearPending);
    },
  };
}

const buildHeadItem = (head: ChainHead) => ({
  ...keys.chainHead(head.kind, head.id),
  ...head,
  version: head.count,
});
