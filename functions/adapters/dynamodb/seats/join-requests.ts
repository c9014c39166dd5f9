import type { Registry } from "#functions/ports/registry/registry.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { isJoinRequestPending } from "#schemas/rules/registry/join-status.rules.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildLeaveWrite } from "../indexes/tracked-lists.ts";
import { keys } from "../keys.ts";
import {
  buildOrganisationIndexKeys,
  buildOrganisationWrite,
  buildUnitNameWrites,
} from "../registry/organisation-writes.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

const pageSize = 25;

const openRequests = { index: "byDue", partition: indexPartitions.dueOf("UNITS") } as const;

/** Creates the registry's methods that list cooperatives' join requests, nationwide or by province. */
export const createJoinRequestMethods = (
  table: WorkTable,
): Pick<Registry, "listUnansweredJoinRequests" | "listOpenJoinRequests"> => ({
  listOpenJoinRequests: () => table.queryTracked(Organisation, openRequests),
  listUnansweredJoinRequests: async (provinces, from = "0") => {
    const queries =
      provinces === undefined
        ? [openRequests]
        : provinces.map((province) => ({
            index: "byPlace" as const,
            partition: indexPartitions.placeOfJoinRequests(province),
          }));
    const pages = await Promise.all(
      queries.map((query) =>
        // Both indexes are sorted by the time of the request.
        table.queryLagging(Organisation, {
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

/** Builds the writes for the next version of a join request, with an optimistic lock. */
export function buildJoinRequestWrites(unit: Organisation | undefined): TableWrite[] {
  if (!unit?.joining) return [];
  const { id, joining } = unit;
  return [
    buildOrganisationWrite(unit, joining.version - 1),
    ...buildUnitNameWrites(unit),
    ...(isJoinRequestPending(joining) ? [] : [buildLeaveWrite(openRequests, keys.organisation(id), joining.at)]),
  ];
}
