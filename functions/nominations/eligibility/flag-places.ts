import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { competesIn, hasGroupVotes, proposedAward, sharesYearPlaces } from "#schemas/rules/registry/cluster.rules.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { loadListedFlags } from "./listed-flags.ts";
import type { FullGroup } from "./warnings.page.tsx";

type Progress = Partial<Pick<Nomination, "blocResult" | "current" | "route">>;
type Competitor = Pick<Nomination, "allianceId" | "award" | "ownerId" | "seasonId"> & Progress;

const hasPlace = ({ blocResult, route = [], current }: Progress): boolean =>
  blocResult !== undefined || route.slice(0, current).some(({ name }) => name === "cluster-vote");

/**
 * Finds a flag dossier's bloc or cluster if that has no flag left. This only advises, so unlike the quota of a vote it
 * does not count the places that an unfinished vote may give.
 */
export async function findFullGroup(
  deps: Pick<Deps, "nominations" | "registry" | "sessions" | "submissions">,
  competitor: Competitor,
): Promise<FullGroup | undefined> {
  const competition = await findCompetition(deps, competitor);
  if (!competition) return undefined;

  const { season, group } = competition;
  const [placed, listed] = await Promise.all([
    loadPlacedNominations(deps, group.id, season),
    loadListedFlags(deps, season, [group]),
  ]);
  const flagCount = placed.filter((one) => proposedAward(one) === one.award).length;
  if (flagCount + listed.size < season.flagsPerCluster) return undefined;

  const meritCount = placed.length - flagCount;
  return { name: group.name, hasMeritPlace: meritCount < (season.meritsPerCluster ?? 0) };
}

/** Finds the bloc or cluster from which a dossier has yet to win a place. */
export async function findCompetition(
  deps: Pick<Deps, "registry">,
  competitor: Competitor,
): Promise<{ readonly season: Season; readonly group: Cluster } | undefined> {
  if (!hasLimitedPlaces(competitor) || hasPlace(competitor)) return undefined;

  const season = await deps.registry.findSeason(competitor.seasonId);
  if (!season || !hasGroupVotes(season)) return undefined;

  const groups = await deps.registry.listClusters(season.year, season.allianceId);
  const group = groups.find((one) => competesIn(one, competitor));
  return group && { season, group };
}

/** Loads the nominations to which a group's announced votes gave a flag or a certificate of merit. */
async function loadPlacedNominations(
  { nominations, sessions }: Pick<Deps, "nominations" | "sessions">,
  clusterId: string,
  season: Season,
) {
  const votes = await loadVotesForPlaces({ sessions }, clusterId, season);
  const ids = votes
    .flatMap((held) => [
      ...held.sessions.flatMap(({ candidates }) => candidates),
      ...held.meetings.flatMap(({ entries }) => entries),
    ])
    .filter(hasLimitedPlaces)
    .map(({ nominationId }) => nominationId);
  return (await nominations.findMany([...new Set(ids)])).filter(hasPlace);
}

/** Loads a group's meetings and, by default, its announced sessions, for each season that shares its places with this one. */
export async function loadVotesForPlaces(
  { sessions }: Pick<Deps, "sessions">,
  clusterId: string,
  season: Season,
  isWanted: (session: SessionSummary) => boolean = ({ state }) => state === "announced",
) {
  const seasonIds = sharesYearPlaces(season)
    ? (await sessions.findClusterYear(clusterId, season.year)).seasonIds
    : [season.id];
  return Promise.all(
    seasonIds.map((seasonId) => sessions.listByBody({ seasonId, body: "cluster", clusterId }, isWanted)),
  );
}
