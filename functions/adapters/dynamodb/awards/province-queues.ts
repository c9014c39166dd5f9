import * as z from "zod";
import type { EarlierAwardStore } from "#functions/ports/registry/earlier-awards.ts";
import { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import { entryKeys } from "../registry/entry-keys.ts";
import type { WorkTable } from "../work-table.ts";
import { buildQueueKeys, toQueueSortKey } from "./queue-keys.ts";

const QueuedRow = z.looseObject({ placePK: z.string().optional() });

/** Creates the methods for the entries that wait under each province. */
export const createProvinceQueueMethods = (
  table: WorkTable,
): Pick<EarlierAwardStore, "followProvince" | "listWaitingIn"> => ({
  listWaitingIn: async (provinces, limit, cursor = "") => {
    // The cursor is the sort key of the page's first entry, and so begins with a year. Any other starts again.
    const range = { prefix: /^\d/u.test(cursor) ? cursor : "0", throughPrefix: "9" };
    const lists = [...new Set(provinces)].map((province) => {
      const partition = indexPartitions.placeOfWaitingAwards(province);
      return table.queryAllLagging(EarlierAward, { index: "byPlace", partition, ...range }, limit + 1);
    });

    const entries = (await Promise.all(lists)).flat();
    const sorted = entries.toSorted((one, other) => (toQueueSortKey(one) < toQueueSortKey(other) ? -1 : 1));
    const following = sorted[limit];
    return { items: sorted.slice(0, limit), ...(following && { next: toQueueSortKey(following) }) };
  },

  followProvince: async ({ id, organisationId }) => {
    const at = entryKeys.earlierAward(organisationId, id);
    const [row, unit] = await Promise.all([
      table.get(QueuedRow, at),
      table.get(Organisation, keys.organisation(organisationId)),
    ]);
    if (row?.placePK === undefined) return;

    const entry = EarlierAward.parse(row);
    const set = buildQueueKeys(entry, unit);
    if (set["placePK"] !== row.placePK) await table.write([{ at, set, when: { version: entry.version } }]);
  },
});
