import * as z from "zod";
import type { Instant } from "#schemas/primitives.ts";
import { type IndexName, workTable } from "#schemas/runtime/tables.ts";
import type { ItemKey } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";

/*
 * `queryTracked` joins the member rows with the index, and reads every item by key. The index supplies only the items
 * that an earlier release wrote. A province's units have no member rows, because their name rows already list them.
 */

/** One partition of an index. */
export type IndexList = { readonly index: IndexName; readonly partition: string };

/**
 * The index partitions on which a rule rests, by the beginning of `partition key/sort key`. Each row that is written
 * into one also gets a member row in the table, where a read is consistent.
 */
const trackedLists: Readonly<Record<IndexName, RegExp>> = {
  byPlace:
    /^(OWNER#|CLUSTERS#|SEASONS|SESSIONS#|BLOC-MEETINGS#|DECISIONS#|SUBMISSIONS#|AWARDS#|PROVINCE#.*\/provincial-alliance#)/u,
  byQueue: /^(ALLIANCES|ROLES|AWARD-ENTRIES#confirmed)\//u,
  byDue: /^(SESSIONS|SEATS|UNITS)\//u,
  byHolder: /^LINKS-TO#/u,
};

export const isTracked = ({ index, partition }: IndexList, sortKey = ""): boolean =>
  trackedLists[index].test(`${partition}/${sortKey}`);

/** Names a row that is, or once was, in a list. Only the row itself says whether it still is. */
export const MemberRow = z.object({
  member: z.object({ PK: z.string(), SK: z.string() }),
  sortKey: z.string(),
});

export const memberPartition = ({ index, partition }: IndexList): string => `LIST#${index}#${partition}`;

const memberKey = (list: IndexList, { PK, SK }: ItemKey): ItemKey => ({
  PK: memberPartition(list),
  SK: `${PK}#${SK}`,
});

/** Lists the index partitions into which a write puts its row, with the row's sort key in each. */
export function listIndexPlaces(write: TableWrite): (IndexList & { readonly sortKey: string })[] {
  const fields = getWrittenFields(write);
  return workTable.indexes.flatMap((keyNames) => {
    const [partition, sortKey] = [fields[keyNames.partitionKey], fields[keyNames.sortKey]];
    return typeof partition === "string" && typeof sortKey === "string"
      ? [{ index: keyNames.name, partition, sortKey }]
      : [];
  });
}

function getWrittenFields(write: TableWrite): Readonly<Record<string, unknown>> {
  if ("put" in write) return write.put;
  return "set" in write ? write.set : {};
}

/** Builds the member rows for what the writes put into tracked lists. */
export const buildMemberWrites = (writes: readonly TableWrite[]): TableWrite[] =>
  writes.flatMap((write) => {
    const row = "put" in write ? !write.skipsMemberRows && write.put : "set" in write && write.at;
    if (!row) return [];
    const member = { PK: row.PK, SK: row.SK };
    return listIndexPlaces(write)
      .filter((place) => isTracked(place, place.sortKey))
      .map((place) => ({ put: { ...memberKey(place, member), member, sortKey: place.sortKey } }));
  });

/**
 * Builds the write for a row that leaves a list of open work, which would otherwise read it for ever. Few functions may
 * delete, so the member row is emptied and expires at `expires`.
 */
export const buildLeaveWrite = (list: IndexList, row: ItemKey, expires: Instant): TableWrite => ({
  put: { ...memberKey(list, row), ttl: Math.ceil(Date.parse(expires) / 1000) },
});
