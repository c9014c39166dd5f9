import { Head } from "../../../schemas/checkpoint.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import type { MovedHeads } from "../../ports/audit.ts";
import { reasonsOf } from "./ballots/ballot-transaction.ts";
import { keys, lists } from "./keys.ts";
import type { Write } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/** Heads that leave the list at once. */
const together = 50;

/** Notes where a chain ends now, together with what moved it; listed until a checkpoint holds it. */
export const moved = (head: Head): Write => ({
  put: { ...itemOf(head), duePK: lists.dueOf("HEADS"), dueSK: `${head.kind}#${head.id}` },
});

/** Notes what a record says now that it has ended; nothing for one that goes on. */
export const sealedRecord = (id: string, head: string | undefined): Write[] =>
  head === undefined ? [] : [moved({ kind: "record", id, count: 1, head })];

/** Chains that moved since the last checkpoint. */
export const dynamoMovedHeads = (table: WorkTable): MovedHeads => {
  const unlist = async (heads: readonly Head[]): Promise<void> => {
    try {
      await table.write(
        heads.map((head) => ({ put: itemOf(head), when: { version: head.count } })),
      );
    } catch (error) {
      // Those that moved on, or are moving, wait for the next one.
      const reasons = error instanceof Error ? reasonsOf(error.cause) : [];
      if (reasons.length === 0 && !(error instanceof StaleWrite)) throw error;
      const left = heads.filter((_, at) => reasons[at] === "None");
      if (left.length > 0) await unlist(left);
    }
  };

  return {
    all: () => table.all(Head, { index: "byDue", partition: lists.dueOf("HEADS") }),
    sealed: async (heads) => {
      const parts = Array.from({ length: Math.ceil(heads.length / together) }, (_, at) =>
        heads.slice(at * together, (at + 1) * together),
      );
      await fewAtOnce(parts, unlist);
    },
  };
};

const itemOf = (head: Head) => ({ ...keys.head(head.kind, head.id), ...head, version: head.count });
