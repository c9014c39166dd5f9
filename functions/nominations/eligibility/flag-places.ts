import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { competesIn, proposedAward } from "#schemas/rules/registry/cluster.rules.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";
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
  deps: Pick<Deps, "nominations" | "registry" | "sessions">,
  competitor: Competitor,
): Promise<FullGroup | undefined> {
  if (!hasLimitedPlaces(competitor) || hasPlace(competitor)) return undefined;
  const { nominations, registry, sessions } = deps;
  const season = await registry.findSeason(competitor.seasonId);
  if (season?.kind !== "annual") return undefined;
  const groups = await registry.listClusters(season.year, season.allianceId);
  const group = groups.find((one) => competesIn(one, competitor));
  if (!group) return undefined;
  const { seasonIds } = await sessions.findClusterYear(group.id, season.year);
  const votes = await Promise.all(
    seasonIds.map((seasonId) =>
      sessions.listByBody({ seasonId, body: "cluster", clusterId: group.id }, ({ state }) => state === "announced"),
    ),
  );
  const ids = votes
    .flatMap((held) => [
      ...held.sessions.flatMap(({ candidates }) => candidates),
      ...held.meetings.flatMap(({ entries }) => entries),
    ])
    .filter(hasLimitedPlaces)
    .map(({ nominationId }) => nominationId);
  const placed = (await nominations.findMany([...new Set(ids)])).filter(hasPlace);
  const flags = placed.filter((one) => proposedAward(one) === one.award).length;
  if (flags < season.flagsPerCluster) return undefined;
  return {
    name: group.name,
    hasMeritPlace: placed.length - flags < (season.meritsPerCluster ?? 0),
  };
}
