import { Begun, Nomination } from "../../../schemas/nomination.ts";
import type { Nominations } from "../../ports/nominations.ts";
import { keys, lists } from "./keys.ts";
import { writeCursor } from "./list-cursor.ts";
import type { WorkTable } from "./work-table.ts";

const pageSize = 50;

/** Sorts behind every moment. */
const theEnd = "9999";

/** Nominations that an organisation has begun, without their texts: hundreds come at one request. */
export const begunBy =
  (table: WorkTable): Nominations["begunBy"] =>
  (ownerId, from) =>
    table.all(Begun, {
      index: "byPlace",
      partition: lists.placeOfOwner(ownerId),
      prefix: from,
      through: theEnd,
      only: Object.keys(Begun.shape),
    });

/** Nominations of an organisation, from anywhere in the order in which they were begun. */
export const ofOwner =
  (table: WorkTable): Nominations["ofOwner"] =>
  (ownerId, cursor) => {
    const placePK = lists.placeOfOwner(ownerId);
    const behind = (before: string) =>
      writeCursor({ placePK, placeSK: `${before}#`, ...keys.nomination("n-") });
    return table.query(Nomination, {
      index: "byPlace",
      partition: placePK,
      newestFirst: true,
      limit: pageSize,
      cursor: typeof cursor === "object" ? behind(cursor.before) : cursor,
    });
  };
