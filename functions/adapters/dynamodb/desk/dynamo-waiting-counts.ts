import * as z from "zod";
import { Instant } from "../../../../schemas/primitives.ts";
import { WaitingCount, WaitingTotals } from "../../../../schemas/nominations/stage.ts";
import { mapInBatches } from "../../../platform/pure/map-in-batches.ts";
import type { WaitingCountStore } from "../../../ports/work/desk.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import { canonicalJson } from "../../../../schemas/values/audit-chain.ts";

/**
 * Counts of a season's nominations that wait for the same thing, keyed by location and dates. The
 * row stays small however many nominations there are.
 */
const WaitingRow = WaitingCount.pick({ seasonId: true, awaited: true }).extend({
  at: Instant,
  counts: z.record(z.string(), z.int().positive()),
});
type WaitingRow = z.infer<typeof WaitingRow>;

/**
 * Creates the DynamoDB store for counts of waiting nominations, with one row per stage of a season.
 */
export const dynamoWaitingCounts = (table: WorkTable): WaitingCountStore => {
  const loadRows = (sweep: "begun" | "whole") =>
    table.queryAll(WaitingRow, { partition: keys.waitingCounts(sweep, "", "").PK });

  return {
    getLatest: async () => {
      const latestRows = await loadRows("whole");
      const at = latestRows
        .map((row) => row.at)
        .toSorted()
        .at(-1);
      return toSnapshot(at, latestRows);
    },
    getTotals: () => table.get(WaitingTotals, keys.waitingTotals()),
    getPartial: async () => (await loadRows("begun")).flatMap(parseCounts),
    save: async (sweep, at, waiting) => {
      const currentRows = buildRows(at, waiting);
      const stored = await loadRows(sweep);
      const obsoleteRows = stored.filter(
        (row) =>
          !currentRows.some(
            (current) => current.seasonId === row.seasonId && current.awaited === row.awaited,
          ),
      );
      const emptied = obsoleteRows.map((row) => ({ ...row, at, counts: {} }));
      const storedJson = new Set(stored.map((row) => canonicalJson({ ...row, at })));
      // The first row is always written, because the latest row dates the counts.
      const changed = [...currentRows, ...emptied].filter(
        (row, index) => index === 0 || !storedJson.has(canonicalJson(row)),
      );
      await mapInBatches(changed, (row) =>
        table.write([{ put: { ...keys.waitingCounts(sweep, row.seasonId, row.awaited), ...row } }]),
      );
      if (sweep === "whole")
        await table.write([{ put: { ...keys.waitingTotals(), at, totals: sumByDue(waiting) } }]);
    },
  };
};

const sumByDue = (waiting: readonly WaitingCount[]): WaitingTotals["totals"] =>
  [...Map.groupBy(waiting, ({ awaited, due }) => `${awaited} ${due}`).values()].flatMap((group) =>
    group.slice(0, 1).map(({ awaited, due }) => ({
      awaited,
      ...(due !== undefined && { due }),
      count: group.reduce((sum, { count }) => sum + count, 0),
    })),
  );

const toSnapshot = (at: string | undefined, rows: WaitingRow[]) => ({
  at,
  waiting: rows.flatMap(parseCounts),
});
const parseCounts = ({ seasonId, awaited, counts }: WaitingRow): WaitingCount[] =>
  Object.entries(counts).map(([key, count]) => {
    const [placeId = "", since = "", due = ""] = key.split(" ");
    return { seasonId, awaited, placeId, since, count, ...(due !== "" && { due }) };
  });

const buildRows = (at: string, waiting: readonly WaitingCount[]): WaitingRow[] =>
  [...Map.groupBy(waiting, ({ seasonId, awaited }) => `${seasonId} ${awaited}`).values()].flatMap(
    (group) => {
      const [first] = group;
      const counts = Object.fromEntries(
        group.map(({ placeId, since, due = "", count }) => [`${placeId} ${since} ${due}`, count]),
      );
      return first ? [{ seasonId: first.seasonId, awaited: first.awaited, at, counts }] : [];
    },
  );
