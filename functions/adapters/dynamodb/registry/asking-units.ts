import { Organisation } from "../../../../schemas/registry.ts";
import type { Registry } from "../../../ports/registry.ts";
import { lists } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import { placesOf } from "./registry-writes.ts";

/** Cooperatives on one page of those that ask. */
const pageSize = 25;

/** Cooperatives that ask to be on record: all of them in one list, and those of each province in one of its own. */
export const askingUnits = (table: WorkTable): Pick<Registry, "asking" | "joining"> => ({
  joining: () => table.all(Organisation, { index: "byDue", partition: lists.dueOf("UNITS") }),
  asking: async (provinces, from = "0") => {
    const places =
      provinces === undefined
        ? [{ index: "byDue" as const, partition: lists.dueOf("UNITS") }]
        : provinces.map((province) => ({
            index: "byPlace" as const,
            partition: lists.placeOfAsking(province),
          }));
    const found = await Promise.all(
      places.map((place) =>
        // All lie by the time at which they asked.
        table.query(Organisation, { ...place, prefix: from, through: "9", limit: pageSize + 1 }),
      ),
    );
    const inOrder = found
      .flatMap(({ items }) => items)
      .map((unit) => ({ unit, at: placesOf(unit).dueSK ?? "" }))
      .toSorted((one, two) => (one.at < two.at ? -1 : 1));
    const next = inOrder[pageSize]?.at;
    return {
      // What was answered just now still lies among all.
      items: inOrder.slice(0, pageSize).flatMap(({ unit }) => (unit.joining?.answer ? [] : [unit])),
      ...(next !== undefined && { next }),
    };
  },
});
