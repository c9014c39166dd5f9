import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { competesForPlace, endOfIntake, isIntakeOpen } from "#schemas/rules/intake.rules.ts";
import { competesIn, memberSeat, overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";
import { compareUnitNames } from "#schemas/values/name-order.ts";
import type { EarlyVote } from "#schemas/votes/early-vote.ts";
import type { WaitingList } from "../session-nominations.ts";

type PlannedVote = {
  readonly season: Season;
  readonly cluster: Cluster;
  readonly listedIds: readonly Id[];
  /** These compete for the places that their own vote holds. */
  readonly elsewhere: WaitingList["elsewhere"];
};

/** Undefined if intake has ended and every submitted rival is on the list. */
export async function loadEarlyVote(
  { clock, nominations }: Pick<Deps, "clock" | "nominations">,
  { season, cluster, listedIds, elsewhere }: PlannedVote,
): Promise<EarlyVote | undefined> {
  const listAtVote = (clusterId?: string) =>
    listAll((cursor) => nominations.listByStage(season.id, "cluster-vote", { clusterId, cursor }));
  const lists = await Promise.all([
    listAll((cursor) => nominations.listByStage(season.id, "province-review", { cursor })),
    listAtVote(cluster.id),
    listAtVote(),
    listReturned(nominations, season, cluster),
  ]);
  const inVote = new Set([...listedIds, ...elsewhere.map(({ nomination }) => nomination.id)]);
  const rivals = [...new Map(lists.flat().map((one) => [one.id, one])).values()]
    .filter(
      (one) => one.seasonId === season.id && competesForPlace(one) && competesIn(cluster, one) && !inVote.has(one.id),
    )
    .map(({ id, nominee }) => ({ nominationId: id, name: nominee.name }))
    .toSorted((a, b) => compareUnitNames(a.name, b.name));
  if (isIntakeOpen(season, clock.now())) return { intakeEnds: endOfIntake(season), rivals };
  return rivals.length > 0 ? { rivals } : undefined;
}

/** A province's returned dossiers are indexed only under their units, so the counters say whether to ask each. */
async function listReturned(
  nominations: Deps["nominations"],
  season: Season,
  cluster: Cluster,
): Promise<ListedNomination[]> {
  if (season.allianceId === undefined) return listAll(nominations.listReturned);
  const counts = await nominations.countOpen([overseerSeat(cluster)]);
  const hasReturned = counts.some(
    ({ seasonId, awaited, award }) => seasonId === season.id && awaited === "revision" && hasLimitedPlaces({ award }),
  );
  const lists = await mapInBatches(hasReturned ? cluster.members : [], (id) =>
    listAll((cursor) => nominations.listByHolder(memberSeat(cluster, id), cursor)),
  );
  return lists.flat();
}

async function listAll(listPage: (cursor?: string) => Promise<Page<ListedNomination>>): Promise<ListedNomination[]> {
  const found: ListedNomination[] = [];
  let cursor: string | undefined;
  do {
    const page = await listPage(cursor);
    found.push(...page.items);
    cursor = page.next;
  } while (cursor !== undefined);
  return found;
}
