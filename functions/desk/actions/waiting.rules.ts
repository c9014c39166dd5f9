import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { WaitingCount } from "../../../schemas/nominations/stage.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { isProvincial } from "../../../schemas/rules/provincial.rules.ts";
import { isFrozen } from "../../nominations/eligibility/freeze.rules.ts";

/** Returns the key by which waiting nominations are grouped. */
const groupKey = ({
  seasonId,
  awaited,
  placeId,
  since,
  due = "",
}: Omit<WaitingCount, "count">): string => [seasonId, awaited, placeId, since, due].join(" ");

/**
 * Counts of waiting nominations, grouped by season, awaited step, organisation, start day and due
 * day.
 */
export type WaitingCounts = Map<string, WaitingCount>;

/** Rebuilds the waiting counts from stored rows, so that counting can continue. */
export const restoreWaitingCounts = (waiting: readonly WaitingCount[]): WaitingCounts =>
  new Map(waiting.map((entry) => [groupKey(entry), entry]));

/** Adds open nominations to the waiting counts, in place. */
export const addToWaitingCounts = (
  counts: WaitingCounts,
  nominations: readonly Nomination[],
): void => {
  for (const nomination of nominations) {
    const waiting = toWaitingGroup(nomination);
    if (!waiting) continue;
    const key = groupKey(waiting);
    counts.set(key, { ...waiting, count: (counts.get(key)?.count ?? 0) + 1 });
  }
};

const toWaitingGroup = (nomination: Nomination): Omit<WaitingCount, "count"> | undefined => {
  const { seasonId, allianceId, holder, route, current, state, since, due } = nomination;
  const stage = route[current]?.name;
  if (!holder || !stage || isProvincial(nomination)) return undefined;
  const isReturned = state === "returned";
  return {
    seasonId,
    awaited: isReturned ? "revision" : stage,
    since: toLocalDate(since),
    placeId: isReturned ? allianceId : holder.organisationId,
    ...(due !== undefined && !isFrozen(nomination) && { due: toLocalDate(due) }),
  };
};
