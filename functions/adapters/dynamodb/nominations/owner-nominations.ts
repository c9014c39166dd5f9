import type { NominationStore } from "#functions/ports/nominations/nominations.ts";
import { NominationSummary, Nomination } from "#schemas/nominations/nomination.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import { encodeCursor } from "../list-cursor.ts";
import type { IndexQuery } from "../table-query.ts";
import type { WorkTable } from "../work-table.ts";

const pageSize = 50;

/** Sorts after every timestamp. */
const maxSortKey = "9999";

export const createdSince = (ownerId: string, from: string): IndexQuery => ({
  index: "byPlace",
  partition: indexPartitions.placeOfOwner(ownerId),
  prefix: from,
  throughPrefix: maxSortKey,
});

/**
 * Creates `listCreatedSince`, which lists an organisation's nominations without their long texts, so that hundreds fit
 * in one query.
 */
export const createListCreatedSince =
  (table: WorkTable): NominationStore["listCreatedSince"] =>
  (ownerId, from, latest) =>
    table.queryAllLagging(
      NominationSummary,
      {
        ...createdSince(ownerId, from),
        projection: Object.keys(NominationSummary.shape),
        newestFirst: latest !== undefined,
      },
      latest,
    );

/**
 * Creates `listByOwner`, which pages through an organisation's nominations, newest first, from a cursor or timestamp.
 */
export const createListByOwner =
  (table: WorkTable): NominationStore["listByOwner"] =>
  (ownerId, cursor) => {
    const placePK = indexPartitions.placeOfOwner(ownerId);
    const cursorBefore = (before: string) => encodeCursor({ placePK, placeSK: `${before}#`, ...keys.nomination("n-") });
    return table.queryLagging(Nomination, {
      index: "byPlace",
      partition: placePK,
      newestFirst: true,
      limit: pageSize,
      cursor: typeof cursor === "object" ? cursorBefore(cursor.before) : cursor,
    });
  };
