import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { WaitingCountStore } from "#functions/ports/work/desk.ts";
import { type Id, Instant } from "#schemas/primitives.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { keys } from "../keys.ts";
import {
  addToCounters,
  buildCountRowWrite,
  type Counters,
  type CountRow,
  loadCountRows,
  locateCounter,
} from "../nominations/open-counts.ts";
import { indexReview } from "../nominations/review-queue.ts";
import type { WorkTable } from "../work-table.ts";

const SweepRow = z.object({ at: Instant });

/** The sweep reads an index, which may not show a change of this age yet. */
const maxLagSeconds = 300;

export const dynamoWaitingCounts = (table: WorkTable): WaitingCountStore => ({
  getLastSweepTime: async () => (await table.get(SweepRow, keys.lastFullSweep()))?.at,

  beginRecount: async (startedAt) => {
    const stored = await loadCountRows(table);
    const settledBefore = addSeconds(startedAt, -maxLagSeconds);
    const seen = new Map<Id, ReturnType<typeof locateCounter>>();
    let hasFirst = false;
    let hasLast = false;
    return {
      add: (batch, { isFirst, isLast }) => {
        for (const nomination of batch) seen.set(nomination.id, locateCounter(nomination));
        hasFirst ||= isFirst;
        hasLast = isLast;
      },
      finish: async (at) => {
        const corrected: string[] = [];
        const recount: Record<string, Counters> = {};
        for (const counter of seen.values()) addToCounters(recount, counter);
        for (const rowId of new Set([...stored.keys(), ...Object.keys(recount)])) {
          const row = stored.get(rowId);
          const kept = withoutZeros(row?.counters ?? {});
          const isReliable = hasFirst && hasLast && (row?.changedAt ?? "") < settledBefore;
          const counters = isReliable ? (recount[rowId] ?? {}) : kept;
          const isWritten = await replaceRow(table, rowId, counters, row);
          if (!isWritten || canonicalJson(counters) === canonicalJson(kept)) continue;
          corrected.push(rowId);
          const ids = [...seen.keys()].filter((id) => seen.get(id)?.rowId === rowId);
          await mapInBatches(ids, (id) => indexReview(table, id));
        }
        if (hasLast) await table.write([{ put: { ...keys.lastFullSweep(), at } }]);
        return corrected;
      },
    };
  },
});

const withoutZeros = (counters: Counters): Counters =>
  Object.fromEntries(Object.entries(counters).filter(([, count]) => count !== 0));

async function replaceRow(
  table: WorkTable,
  rowId: string,
  counters: Counters,
  row: CountRow | undefined,
): Promise<boolean> {
  if (canonicalJson(counters) === canonicalJson(row?.counters ?? {})) return false;
  // If a nomination moved during the sweep, the row is left to the next one.
  return tryWrite(table.write([buildCountRowWrite(rowId, counters, row)]));
}
