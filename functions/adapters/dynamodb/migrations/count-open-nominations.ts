import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import {
  addToCounters,
  buildCountRowWrite,
  loadCountRows,
  locateCounter,
  StoredCounters,
} from "../nominations/open-counts.ts";
import { buildReviewQueueKeys, indexReview } from "../nominations/review-queue.ts";
import type { MigrationContext } from "./to-format-2.ts";

/**
 * Counts the open nominations, and queues their reviews by alliance. It replaces the counters, so a repeat counts
 * nothing twice. The sweep corrects what moves during a deployment. `migratePage` lets other work share the scan.
 */
export function countOpenNominations(
  { table, scanner }: Pick<MigrationContext, "scanner" | "table">,
  migratePage?: (page: readonly Nomination[]) => Promise<void>,
): Promise<void> {
  return scanner.fold(
    Nomination,
    { PK: "NOMINATION#", SK: "NOMINATION" },
    {
      state: z.record(z.string(), StoredCounters),
      initial: {},
      add: async (rows, page) => {
        await migratePage?.(page);
        await mapInBatches(page.filter(buildReviewQueueKeys), ({ id }) => indexReview(table, id));
        for (const nomination of page) addToCounters(rows, locateCounter(nomination));
        return rows;
      },
      finish: async (rows) => {
        const rowIds = new Set([...(await loadCountRows(table)).keys(), ...Object.keys(rows)]);
        await mapInBatches([...rowIds], (rowId) =>
          retryOnConflict(async () => {
            const stored = (await loadCountRows(table)).get(rowId);
            const counters = rows[rowId] ?? {};
            if (canonicalJson(counters) === canonicalJson(stored?.counters ?? {})) return;
            await table.write([buildCountRowWrite(rowId, counters, stored)]);
          }),
        );
      },
    },
  );
}
