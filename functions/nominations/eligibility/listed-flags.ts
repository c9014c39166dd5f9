import type { Deps } from "#functions/ports/deps.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { sharesYearPlaces } from "#schemas/rules/registry/cluster.rules.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";
import { isProposalByList } from "#schemas/submissions/province-submission.ts";
import { loadStandingPapers } from "../repeats/load-standing-papers.ts";

export type ListedFlagDeps = Pick<Deps, "registry" | "submissions">;

export const listBlocUnitIds = ({ members, mergedMembers = [] }: Cluster): string[] => [...members, ...mergedMembers];

/** Loads a province's seasons whose flags come out of the same places as this one's, which is among them. */
export async function loadSeasonsSharingPlaces(
  { registry }: Pick<Deps, "registry">,
  season: Season,
): Promise<Season[]> {
  if (!sharesYearPlaces(season)) return [season];
  const all = await registry.listSeasons(season.allianceId);
  return [season, ...all.filter((one) => one.id !== season.id && one.year === season.year && sharesYearPlaces(one))];
}

/**
 * Loads the names of the units that sent lists propose for a flag, by unit. A refused line holds no place. The papers
 * may lag by a moment, which no vote can notice: a bloc takes no list once a flag dossier stands.
 */
export async function loadListedFlags(
  deps: ListedFlagDeps,
  season: Season,
  blocs: readonly Cluster[],
): Promise<ReadonlyMap<string, string>> {
  const { allianceId } = season;
  if (allianceId === undefined) return new Map();

  const seasons = await loadSeasonsSharingPlaces(deps, season);
  const papers = await Promise.all(seasons.map((one) => deps.submissions.listSigned(allianceId, one)));
  const lists = papers
    .flat()
    .filter(
      (paper) => isProposalByList(paper) && paper.entries.some(({ award }) => award && hasLimitedPlaces({ award })),
    );
  if (lists.length === 0) return new Map();

  const standing = await loadStandingPapers(deps, lists, blocs.flatMap(listBlocUnitIds));
  const lines = standing.flatMap((paper) => paper.lines);
  return new Map(lines.flatMap(({ nominee, name }) => (nominee ? [[nominee.organisationId, name] as const] : [])));
}
