import type { NominationStore } from "#functions/ports/nominations/nominations.ts";
import { type Nomination } from "#schemas/nominations/nomination.ts";
import { Objection } from "#schemas/nominations/objection.ts";
import { PublishedNomination } from "#schemas/nominations/published-nomination.ts";
import { objectionsQuery } from "./desk/desk-alerts.ts";
import { indexPartitions } from "./index-partitions.ts";
import { buildAddressKeys } from "./indexes/address-keys.ts";
import { keys } from "./keys.ts";
import type { TableWrite } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/** One alphabet needs every name, so this holds a whole season and exceeds a page's usual 500 items. */
const publishedPageSize = 1_200;

/** Creates the nomination store's methods for published nominees and public objections to them. */
export const createPublicationMethods = (
  table: WorkTable,
): Pick<NominationStore, "listObjections" | "listOpenObjections" | "listPublished"> => ({
  listObjections: (id) => table.queryAll(Objection, { partition: keys.nomination(id).PK, prefix: "OBJECTION#" }),
  listOpenObjections: () => table.queryAllLagging(Objection, objectionsQuery),
  listPublished: (at, cursor) =>
    table.query(PublishedNomination, {
      partition: keys.published("", "").PK,
      prefix: at,
      throughPrefix: "9",
      limit: publishedPageSize,
      cursor,
    }),
});

/** Builds the write for a nomination's public listing, if that changed during the publication period. */
export function buildPublicationWrites(before: Nomination | undefined, after: Nomination): TableWrite[] {
  if (!after.published || after.published.until < after.updatedAt) return [];
  const entry = PublishedNomination.parse(after);
  if (before?.published && JSON.stringify(entry) === JSON.stringify(PublishedNomination.parse(before))) return [];
  const { until } = entry.published;
  const ttl = Math.ceil(Date.parse(until) / 1000);
  return [{ put: { ...keys.published(until, after.id), ttl, ...entry } }];
}

/** Builds the write for an objection. It is indexed for the desk until it is answered. */
export const buildObjectionWrite = (objection: Objection): TableWrite => ({
  put: {
    ...keys.objection(objection.nominationId, objection.number),
    ...buildAddressKeys(objection.email),
    ...objection,
    ...(objection.answeredAt === undefined && {
      holderPK: indexPartitions.holderOfDeskAlerts(),
      holderSK: `OBJECTION#${objection.at}#${objection.nominationId}`,
    }),
  },
  // An erasure marks an open objection without changing its nomination's version.
  when: { erasureAskedAt: objection.erasureAskedAt },
});
