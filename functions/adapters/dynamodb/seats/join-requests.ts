import { Organisation } from "../../../../schemas/registry/registry.ts";
import type { Registry } from "../../../ports/registry/registry.ts";
import { indexPartitions } from "../index-partitions.ts";
import type { WorkTable } from "../work-table.ts";
import { buildOrganisationIndexKeys } from "../registry/registry-writes.ts";

const pageSize = 25;

/**
 * Creates the registry's methods that list cooperatives' join requests, nationwide or by province.
 */
export const createJoinRequestMethods = (
  table: WorkTable,
): Pick<Registry, "listUnansweredJoinRequests" | "listOpenJoinRequests"> => ({
  listOpenJoinRequests: () =>
    table.queryAll(Organisation, { index: "byDue", partition: indexPartitions.dueOf("UNITS") }),
  listUnansweredJoinRequests: async (provinces, from = "0") => {
    const queries =
      provinces === undefined
        ? [{ index: "byDue" as const, partition: indexPartitions.dueOf("UNITS") }]
        : provinces.map((province) => ({
            index: "byPlace" as const,
            partition: indexPartitions.placeOfJoinRequests(province),
          }));
    const pages = await Promise.all(
      queries.map((query) =>
        // Both indexes are sorted by the time of the request.
        table.query(Organisation, {
          ...query,
          prefix: from,
          throughPrefix: "9",
          limit: pageSize + 1,
        }),
      ),
    );
    const sorted = pages
      .flatMap(({ items }) => items)
      .map((unit) => ({ unit, sortKey: buildOrganisationIndexKeys(unit).dueSK ?? "" }))
      .toSorted((a, b) => (a.sortKey < b.sortKey ? -1 : 1));
    const next = sorted[pageSize]?.sortKey;
    return {
      // The nationwide index still lists requests that were just answered.
      items: sorted.slice(0, pageSize).flatMap(({ unit }) => (unit.joining?.answer ? [] : [unit])),
      ...(next !== undefined && { next }),
    };
  },
});
