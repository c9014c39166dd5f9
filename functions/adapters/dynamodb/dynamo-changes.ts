import type { ChangeFeed } from "#functions/ports/webhooks.ts";
import { ChangeFeedEntry, WebhookEventKind } from "#schemas/messaging/webhook.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Instant } from "#schemas/primitives.ts";
import { indexPartitions } from "./index-partitions.ts";
import { keys } from "./keys.ts";
import { encodeCursor } from "./list-cursor.ts";
import type { WorkTable } from "./work-table.ts";

const batchSize = 100;

const buildFeedCursor = ({ at, nominationId, number }: Pick<NominationEvent, "at" | "nominationId" | "number">) =>
  `${at}#${nominationId}#${String(number).padStart(6, "0")}`;

/** Returns the index keys that add an event to the change feed, or none if its kind is not published there. */
export const buildChangeFeedKeys = (event: NominationEvent) =>
  WebhookEventKind.safeParse(event.kind).success
    ? { placePK: indexPartitions.placeOfChanges(event.at), placeSK: buildFeedCursor(event) }
    : {};

/** Creates the DynamoDB change feed, which has one index partition per month. */
export const dynamoChangeFeed = (table: WorkTable): ChangeFeed => ({
  getCursorAt: (at) => buildFeedCursor({ at, nominationId: "n", number: 0 }),
  listAfter: async (position, until) => {
    for (const month of monthsBetween(position, until)) {
      const [, id = "", number = ""] = position.split("#");
      const { items } = await table.queryLagging(ChangeFeedEntry, {
        index: "byPlace",
        partition: indexPartitions.placeOfChanges(month),
        limit: batchSize,
        cursor: position.startsWith(month)
          ? encodeCursor({
              placePK: indexPartitions.placeOfChanges(month),
              placeSK: position,
              ...keys.event(id, Number(number)),
            })
          : undefined,
      });
      const changes = items.filter(({ at }) => at <= until);
      if (changes.length > 0) return changes;
    }
    return [];
  },
});

/** Lists the months between two timestamps, inclusive, formatted as `2022-10`. */
function monthsBetween(from: string, until: Instant): string[] {
  const [year = 0, month = 1] = from.slice(0, 7).split("-").map(Number);
  const [lastYear = 0, lastMonth = 1] = until.slice(0, 7).split("-").map(Number);
  const count = (lastYear - year) * 12 + lastMonth - month + 1;
  return Array.from({ length: Math.max(count, 0) }, (_, offset) =>
    new Date(Date.UTC(year, month - 1 + offset)).toISOString().slice(0, 7),
  );
}
