import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { isCountBlocked, sumCounts, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { type CutList, fromPage, none } from "./cut-list.ts";
import type { WorkDeps } from "./work-deps.ts";

/** Each group costs one of the home page's requests, and full queues leave it only a few rows of its 500 KB. */
export const maxGroupsPerPage = 2;
const maxRowsPerGroup = 5;

const groupKey = ({ seasonId, awaited, clusterId, decisionId }: OpenCount): string =>
  `${seasonId} ${awaited} ${clusterId} ${decisionId}`;

/**
 * One season's hundreds can fill the desk's queues, and an administrator has none. This reads some dossiers of each
 * vote or decision that the counters have and the queues do not, earliest deadline first.
 */
export async function queryHiddenGroups(
  deps: WorkDeps,
  seats: readonly Seat[],
  counts: readonly OpenCount[],
  queues: readonly CutList<ListedNomination>[],
  maxGroups: number,
): Promise<CutList<CutList<ListedNomination>>> {
  const listed = queues.flatMap(({ items }) => items.flatMap((one) => toOpenCount(one) ?? []));
  // A blocked dossier brings no task for its group.
  const listedKeys = new Set(listed.filter((count) => !isCountBlocked(count)).map(groupKey));
  const hidden = counts
    .filter((count) => seats.some((seat) => isGroupWorkOf(seat, count)))
    .filter((count) => !isProvincial(count) && !listedKeys.has(groupKey(count)))
    .toSorted((a, b) => `${a.due} ${a.awaited}`.localeCompare(`${b.due} ${b.awaited}`));
  const groups = [...Map.groupBy(hidden, groupKey).values()];

  const items = await Promise.all(groups.slice(0, maxGroups).map((group) => queryGroup(deps, group)));
  const isUnfound = items.some((list) => list.hasMore && list.items.length === 0);
  return { items, hasMore: groups.length > items.length || isUnfound };
}

/** `group` begins with the counter that is due first. */
async function queryGroup(deps: WorkDeps, group: readonly OpenCount[]): Promise<CutList<ListedNomination>> {
  const [first] = group;
  if (!first || first.awaited === "revision") return none;

  const { seasonId, awaited, clusterId } = first;
  if (awaited !== "decision")
    return fromPage(await deps.nominations.listByStage(seasonId, awaited, { clusterId, limit: maxRowsPerGroup }));

  const items = await deps.taskSources.listAtDecision(first, maxRowsPerGroup);
  return { items, hasMore: items.length < sumCounts(group) };
}

function isGroupWorkOf({ role }: Seat, { awaited, mark, role: holderRole }: OpenCount): boolean {
  if (role === "administrator") return mark === "undecided";
  if (role !== "desk" || isCountBlocked({ mark })) return false;

  const isPassedOnVote = awaited === "cluster-vote" && holderRole === "desk";
  return awaited === "council-vote" || awaited === "decision" || isPassedOnVote;
}
