import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { NominationStore } from "#functions/ports/nominations/nominations.ts";
import { ListedNomination, listedNominationAttributes, Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { awaitsReview, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

export const reviewPartition = ({ role, organisationId }: Seat, allianceId: string): string =>
  `REVIEWS#${role}@${organisationId}#${allianceId}`;

/**
 * Returns the index keys that a report row has while its nomination waits for a review. Single dossiers sort before the
 * lists, so that a long list cannot push them off the first page.
 */
export function buildReviewQueueKeys(nomination: Nomination) {
  const { id, holder, allianceId, award, listId, dossierVersion, nominee } = nomination;
  const count = toOpenCount(nomination);
  if (!holder || !count || !awaitsReview(count)) return undefined;
  const list = dossierVersion === 1 ? listId : undefined;
  const givenName = normaliseForSearch(nominee.name).split(" ").at(-1);
  return {
    holderPK: reviewPartition(holder, allianceId),
    holderSK: [list ? 1 : 0, count.due ?? "9", award, list, givenName, id].join("#"),
  };
}

/** Queues a review that an earlier release wrote. Idempotent. */
export const indexReview = (table: WorkTable, id: Id): Promise<void> =>
  retryOnConflict(async () => {
    const nomination = await table.get(Nomination, keys.nomination(id));
    const set = nomination && buildReviewQueueKeys(nomination);
    if (!set) return;
    await table.write([
      { at: keys.nominated(nomination.seasonId, id), set },
      { check: keys.nomination(id), when: { version: nomination.version } },
    ]);
  });

const IdRow = Nomination.pick({ id: true });
const endSizes = { first: 50, last: 10 };

export const createReviewQueueMethods = (
  table: WorkTable,
): Pick<NominationStore, "listReviewsOfAlliance" | "listQueueEnds"> => ({
  listReviewsOfAlliance: async (seat, allianceId, paging) => {
    const page = await table.queryLagging(IdRow, {
      index: "byHolder",
      partition: reviewPartition(seat, allianceId),
      projection: ["id"],
      ...paging,
    });
    const items = await table.getMany(
      Nomination,
      page.items.map(({ id }) => keys.nomination(id)),
    );
    return { ...page, items };
  },
  listQueueEnds: async (seat) => {
    const query = {
      index: "byHolder",
      partition: indexPartitions.holderOfSeat(seat),
      projection: listedNominationAttributes(),
      isRechecked: true,
    } as const;
    const { items, next } = await table.queryLagging(ListedNomination, {
      ...query,
      limit: endSizes.first,
    });
    if (next === undefined) return { items, hasMore: false };

    // One more row shows whether the two ends meet.
    const last = await table.queryAllLagging(ListedNomination, { ...query, newestFirst: true }, endSizes.last + 1);
    const added = last.filter(({ id }) => !items.some((item) => item.id === id));
    return { items: [...items, ...added.slice(0, endSizes.last).toReversed()], hasMore: added.length === last.length };
  },
});
