import { listAllPages, type PageReader } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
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
  readonly waiting: WaitingList;
};

/** Undefined if intake has ended and every submitted rival is on the list. */
export async function loadEarlyVote(
  { clock, nominations }: Pick<Deps, "clock" | "nominations">,
  { season, cluster, listedIds, waiting }: PlannedVote,
): Promise<EarlyVote | undefined> {
  const lists = [waiting.nominations, ...(await listOnTheirWay(nominations, season, cluster))];
  // Those in another vote compete for the places that it holds.
  const inVote = new Set([...listedIds, ...waiting.elsewhere.map(({ nomination }) => nomination.id)]);
  const rivals = [...new Map(lists.flat().map((one) => [one.id, one])).values()]
    .filter(
      (one) => one.seasonId === season.id && competesForPlace(one) && competesIn(cluster, one) && !inVote.has(one.id),
    )
    .map(({ id, nominee }) => ({ nominationId: id, name: nominee.name }))
    .toSorted((a, b) => compareUnitNames(a.name, b.name));
  if (isIntakeOpen(season, clock.now())) return { intakeEnds: endOfIntake(season), rivals };
  return rivals.length > 0 ? { rivals } : undefined;
}

/** Lists the dossiers in review and the returned ones. These lists are long, so the counters say whether to read each. */
async function listOnTheirWay(
  nominations: Deps["nominations"],
  season: Season,
  cluster: Cluster,
): Promise<ListedNomination[][]> {
  const isNational = season.allianceId === undefined;
  const counts = (await nominations.countOpen(isNational ? undefined : [overseerSeat(cluster)])).filter(
    (count) =>
      count.seasonId === season.id &&
      hasLimitedPlaces(count) &&
      (!isNational || cluster.members.includes(count.allianceId)),
  );
  const hasRival = (step: OpenCount["awaited"]) => counts.some(({ awaited }) => awaited === step);
  // A province's returned dossiers are indexed only under their units.
  const returned: PageReader<ListedNomination>[] = isNational
    ? [nominations.listReturned]
    : cluster.members.map((id) => (cursor) => nominations.listByHolder(memberSeat(cluster, id), cursor));
  const inReview: PageReader<ListedNomination> = (cursor) =>
    nominations.listByStage(season.id, "province-review", { cursor });
  return mapInBatches(
    [...(hasRival("province-review") ? [inReview] : []), ...(hasRival("revision") ? returned : [])],
    (listPage) => listAllPages(listPage),
  );
}
