import * as z from "zod";
import { Instant } from "../../../../schemas/primitives.ts";
import { Waiting } from "../../../../schemas/stage.ts";
import { fewAtOnce } from "../../../platform/pure/few-at-once.ts";
import type { Standings } from "../../../ports/desk.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

/** Those of a season that wait for the same, by place and days: a row stays small, however many there are. */
const WaitingRow = Waiting.pick({ seasonId: true, awaited: true }).extend({
  at: Instant,
  counts: z.record(z.string(), z.int().positive()),
});
type WaitingRow = z.infer<typeof WaitingRow>;

/** How many wait for whom: a row for each stage of a season. */
export const dynamoStandings = (table: WorkTable): Standings => {
  const rows = (look: "begun" | "whole") =>
    table.all(WaitingRow, { partition: keys.waiting(look, "", "").PK });

  return {
    waiting: async () => {
      const found = await rows("whole");
      const at = found
        .map((row) => row.at)
        .toSorted()
        .at(-1);
      return { at, waiting: found.flatMap(waitingIn) };
    },
    begun: async () => (await rows("begun")).flatMap(waitingIn),
    keep: async (look, at, waiting) => {
      const now = rowsOf(at, waiting);
      const left = (await rows(look)).filter(
        (row) => !now.some((one) => one.seasonId === row.seasonId && one.awaited === row.awaited),
      );
      const emptied = left.map((row) => ({ ...row, at, counts: {} }));
      await fewAtOnce([...now, ...emptied], (row) =>
        table.write([{ put: { ...keys.waiting(look, row.seasonId, row.awaited), ...row } }]),
      );
    },
  };
};

const waitingIn = ({ seasonId, awaited, counts }: WaitingRow): Waiting[] =>
  Object.entries(counts).map(([key, count]) => {
    const [placeId = "", since = "", due = ""] = key.split(" ");
    return { seasonId, awaited, placeId, since, count, ...(due !== "" && { due }) };
  });

const rowsOf = (at: string, waiting: readonly Waiting[]): WaitingRow[] =>
  [...Map.groupBy(waiting, ({ seasonId, awaited }) => `${seasonId} ${awaited}`).values()].flatMap(
    (all) => {
      const [one] = all;
      const counts = Object.fromEntries(
        all.map(({ placeId, since, due = "", count }) => [`${placeId} ${since} ${due}`, count]),
      );
      return one ? [{ seasonId: one.seasonId, awaited: one.awaited, at, counts }] : [];
    },
  );
