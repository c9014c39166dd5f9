import { getConfirmingProvince } from "#schemas/earlier-awards/confirming-province.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { indexPartitions } from "../index-partitions.ts";
import { entryKeys } from "../registry/entry-keys.ts";

export const toQueueSortKey = ({ id, entered, sent = entered }: EarlierAward): string => `${sent.at}#${id}`;

/** Builds the attributes that list an entry by its state and, while it waits, under the province that must confirm it. */
export function buildQueueKeys(entry: EarlierAward, unit: Organisation | undefined): Readonly<Record<string, string>> {
  const { state, source, listed } = entry;
  const sortKey = toQueueSortKey(entry);
  const byState = { queuePK: entryKeys.queueOfEarlierAwards(state), queueSK: sortKey };
  if (state === "confirmed") return byState;

  // One entry stands for its whole list, which would otherwise fill the queues.
  if (state !== "waiting" || (source ?? listed)?.isFirst === false) return {};

  const placePK = indexPartitions.placeOfWaitingAwards(getConfirmingProvince(unit, entry));
  return { ...byState, placePK, placeSK: sortKey };
}
