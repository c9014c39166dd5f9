import { loadProvince } from "#functions/nominations/repeats/find-repeats.ts";
import { loadStandingPapers } from "#functions/nominations/repeats/load-standing-papers.ts";
import { type Asking, type BlocFlags, sharesScope } from "#functions/nominations/repeats/repeats.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Season } from "#schemas/registry/registry.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";

export type BlocFlagDeps = Pick<Deps, "clock" | "nominations" | "registry" | "sessions" | "submissions">;

/** Loads the blocs whose members a flag's list names. A year's annual seasons share their places. */
export async function loadBlocFlags(
  deps: BlocFlagDeps,
  season: Season,
  lines: readonly Asking[],
  papers: readonly ProvinceSubmission[],
): Promise<BlocFlags[]> {
  const award = lines[0]?.award;
  if (!award || !getAward(award).perCluster) return [];

  const { seasons } = await loadProvince(deps, season);
  const ids = seasons.filter((other) => sharesScope(award, season, other)).map(({ id }) => id);
  const ofSeasons = async <Row>(list: (id: string) => Promise<readonly Row[]>) =>
    (await Promise.all(ids.map((id) => list(id)))).flat();
  const [all, nominations, sessions, meetings] = await Promise.all([
    deps.registry.listClusters(season.year, season.allianceId),
    ofSeasons(deps.nominations.listReported),
    ofSeasons(deps.sessions.listBySeason),
    ofSeasons(deps.sessions.listMeetings),
  ]);
  const blocs = all
    .map((bloc) => ({ bloc, unitIds: [...bloc.members, ...(bloc.mergedMembers ?? [])] }))
    .filter(({ unitIds }) => lines.some(({ nominee }) => unitIds.includes(nominee.organisationId)));

  const lists = papers.filter(
    (one) => one.issue && one.listSource && ids.includes(one.seasonId) && one.entries[0]?.award === award,
  );
  const sent = await loadStandingPapers(
    deps,
    lists,
    blocs.flatMap(({ unitIds }) => unitIds),
  );
  const proposed = [
    ...sent.flatMap((paper) => paper.lines).flatMap(({ nominee, name }) => (nominee ? { ...nominee, name } : [])),
    ...lines.map(({ nominee }) => nominee),
  ];
  const nameByUnit = new Map(proposed.map(({ organisationId, name }) => [organisationId, name]));
  const votedIds = new Set(
    [...sessions, ...meetings].flatMap((one) => (["cancelled", "draft"].includes(one.state) ? [] : one.clusterId)),
  );
  const competing = nominations.filter((one) => one.award === award && (one.ending ?? "proposed") === "proposed");
  return blocs.map(({ bloc, unitIds }) => ({
    name: bloc.name,
    unitIds,
    decidesHere: votedIds.has(bloc.id) || competing.some(({ nominee }) => unitIds.includes(nominee.organisationId)),
    places: season.flagsPerCluster,
    names: unitIds.flatMap((id) => nameByUnit.get(id) ?? []),
  }));
}
