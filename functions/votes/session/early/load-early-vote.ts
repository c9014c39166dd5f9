import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { competesForPlace, endOfIntake, isIntakeOpen } from "#schemas/rules/intake.rules.ts";
import { competesIn, memberSeat, overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";
import { compareUnitNames } from "#schemas/values/name-order.ts";
import type { EarlyVote, PossibleRival } from "#schemas/votes/early-vote.ts";
import { maxNomineesPerSession, type WaitingList } from "../session-nominations.ts";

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
  // A full list already leaves out unnamed rivals, and has used up the page's reads.
  const isFull = waiting.nominations.length >= maxNomineesPerSession.cluster;
  const pages = isFull ? [] : await listOnTheirWay(nominations, season, cluster);
  const lists = [waiting.nominations, ...pages.map(({ items }) => items)];
  const cut = (isFull || pages.some(({ next }) => next !== undefined)) && ({ hasMore: true } as const);
  // Those in another vote compete for the places that it holds.
  const inVote = new Set([...listedIds, ...waiting.elsewhere.map(({ nomination }) => nomination.id)]);
  const rivals = [...new Map(lists.flat().map((one) => [one.id, one])).values()]
    .filter(
      (one) => one.seasonId === season.id && competesForPlace(one) && competesIn(cluster, one) && !inVote.has(one.id),
    )
    .map(({ id, nominee }) => ({ nominationId: id, name: nominee.name }))
    .toSorted((a, b) => compareUnitNames(a.name, b.name));
  const intakeEnds = endOfIntake(season);
  const closes = season.closes < intakeEnds && { seasonCloses: season.closes };
  if (isIntakeOpen(season, clock.now())) return { intakeEnds, ...closes, rivals, ...cut };
  return rivals.length > 0 || cut ? { rivals, ...cut } : undefined;
}

/** Lists the dossiers in review and the returned ones. These lists are long, so the counters say whether to read each. */
async function listOnTheirWay(
  nominations: Deps["nominations"],
  season: Season,
  cluster: Cluster,
): Promise<Page<PossibleRival>[]> {
  const isNational = season.allianceId === undefined;
  const counts = (await nominations.countOpen(isNational ? undefined : [overseerSeat(cluster)])).filter(
    (count) =>
      count.seasonId === season.id &&
      hasLimitedPlaces(count) &&
      (!isNational || cluster.members.includes(count.allianceId)),
  );
  const hasRival = (step: OpenCount["awaited"]) => counts.some(({ awaited }) => awaited === step);
  const inReview = hasRival("province-review")
    ? [await nominations.listPossibleRivals(season.id, "province-review")]
    : [];
  if (!hasRival("revision")) return inReview;
  if (isNational) return [...inReview, await nominations.listPossibleRivals(season.id, "revision")];
  // A province's returned dossiers are indexed only under their units.
  const returned = await mapInBatches(cluster.members, (id) => nominations.listByHolder(memberSeat(cluster, id)));
  return [...inReview, ...returned];
}
