import type { Queue, ScannedNomination } from "#schemas/nominations/queue.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import { awaitsReview, isCountBlocked, sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

export const queuePageSize = 50;

/** What the rest of the page leaves of its 500 items. */
const itemBudget = 330;

/** Each shown nomination costs further items. A returned one also has its unit, the unit's seats and its officer. */
const itemsPerMatch = { returned: 5, other: 3 };

type CountedQueue = { readonly queue: Queue; readonly has: (count: OpenCount) => boolean };

/** `wanted` are the shown counters that this queue has. */
export type ScanPlan = { readonly queue: Queue; readonly wanted: readonly OpenCount[]; readonly scanSize: number };

/**
 * Chooses where to look for the `shown` counters that share a queue with `first`. `all` counters tell the length of each
 * queue. The holder's own is sorted by deadline, so another is taken only if that one is too long to scan,
 * and twice as long as the other.
 */
export function planScan(first: OpenCount, shown: readonly OpenCount[], all: readonly OpenCount[]): ScanPlan {
  const own = findOwnQueue(first);
  const wanted = shown.filter(own.has);
  const countRows = ({ has }: CountedQueue) => sumCounts(all.filter(has));
  const countUnwanted = (one: CountedQueue) => Math.max(0, countRows(one) - sumCounts(wanted));

  const matchItems = own.queue.of === "returned" ? itemsPerMatch.returned : itemsPerMatch.other;
  const maxScanSize = itemBudget - matchItems * Math.min(queuePageSize, sumCounts(wanted));

  const complete = [own, ...listOtherQueues(first)].filter(({ has }) => wanted.every(has));
  const [shortest = own] = complete.toSorted((a, b) => countRows(a) - countRows(b));
  const chosen = countRows(own) > Math.max(maxScanSize, 2 * countRows(shortest)) ? shortest : own;
  return { queue: chosen.queue, wanted, scanSize: Math.min(maxScanSize, queuePageSize + countUnwanted(chosen)) };
}

function findOwnQueue(first: OpenCount): CountedQueue {
  if (first.awaited === "revision")
    return { queue: { of: "returned" }, has: (count) => count.awaited === "revision" && !isProvincial(count) };

  const votes = isQueuedWithVotes(first);
  return {
    queue: { of: "seat", seat: { role: first.role, organisationId: first.placeId }, votes },
    has: (count) => isAtSameSeat(count, first) && isQueuedWithVotes(count) === votes,
  };
}

function listOtherQueues(first: OpenCount): CountedQueue[] {
  const { seasonId, awaited, clusterId, allianceId, role, placeId } = first;
  if (awaited === "revision") return [];

  const ofStage: CountedQueue = {
    queue: { of: "stage", seasonId, stage: awaited, clusterId },
    has: (count) => count.seasonId === seasonId && count.awaited === awaited && count.clusterId === clusterId,
  };
  const blocked: CountedQueue = {
    queue: { of: "stage", seasonId, stage: awaited, clusterId, isBlockedOnly: true },
    has: (count) => ofStage.has(count) && isCountBlocked(count),
  };
  const ofAlliance: CountedQueue = {
    queue: { of: "alliance", seat: { role, organisationId: placeId }, allianceId },
    has: (count) => isAtSameSeat(count, first) && awaitsReview(count) && count.allianceId === allianceId,
  };
  return [ofAlliance, ofStage, blocked];
}

const isQueuedWithVotes = (count: OpenCount): boolean => !awaitsReview(count) && count.awaited !== "decision";

const isAtSameSeat = (count: OpenCount, other: OpenCount): boolean =>
  count.awaited !== "revision" && count.role === other.role && count.placeId === other.placeId;

/** Whether one of the counters may count a scanned row. Only the whole nomination tells for certain. */
export function mayBeCounted(row: ScannedNomination, counts: readonly OpenCount[]): boolean {
  const { seasonId, allianceId, award, since } = row;
  const day = since === undefined ? undefined : toLocalDate(since);
  return counts.some(
    (count) =>
      count.seasonId === seasonId &&
      count.allianceId === allianceId &&
      count.award === award &&
      (day === undefined || count.since === day),
  );
}

/** Where a page continues, and how many dossiers the pages before it showed. */
export type QueuePosition = { readonly shownBefore: number; readonly cursor: string | undefined };

export function parsePosition(text = ""): QueuePosition {
  const [, shownBefore = "0", cursor] = /^(\d{1,6})\.(.+)?$/u.exec(text) ?? [];
  return { shownBefore: Number(shownBefore), cursor };
}

export const formatPosition = ({ shownBefore, cursor = "" }: QueuePosition): string => `${shownBefore}.${cursor}`;
