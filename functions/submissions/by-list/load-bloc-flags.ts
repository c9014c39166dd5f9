import {
  listBlocUnitIds,
  loadListedFlags,
  loadSeasonsSharingPlaces,
} from "#functions/nominations/eligibility/listed-flags.ts";
import type { Asking, BlocFlags } from "#functions/nominations/repeats/repeats.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";

type BlocFlagDeps = Pick<Deps, "nominations" | "registry" | "sessions" | "submissions">;

/** Loads the blocs whose members a flag's list names. */
export async function loadBlocFlags(
  deps: BlocFlagDeps,
  season: Season,
  lines: readonly Asking[],
): Promise<BlocFlags[]> {
  if (!lines.some(hasLimitedPlaces)) return [];

  const asked = new Map(lines.map(({ nominee }) => [nominee.organisationId, nominee.name]));
  const all = await deps.registry.listClusters(season.year, season.allianceId);
  const blocs = all.filter((bloc) => listBlocUnitIds(bloc).some((id) => asked.has(id)));
  const [sent, { votedIds, competitorIds }] = await Promise.all([
    loadListedFlags(deps, season, blocs),
    loadCompetition(deps, season),
  ]);

  return blocs.map((bloc) => {
    const unitIds = listBlocUnitIds(bloc);
    return {
      name: bloc.name,
      unitIds,
      decidesHere: votedIds.has(bloc.id) || unitIds.some((id) => competitorIds.has(id)),
      places: season.flagsPerCluster,
      names: unitIds.flatMap((id) => asked.get(id) ?? sent.get(id) ?? []),
    };
  });
}

/** Loads the blocs that have a vote or a meeting on record, and the units whose flag dossier stands. */
async function loadCompetition(deps: BlocFlagDeps, season: Season) {
  const seasons = await loadSeasonsSharingPlaces(deps, season);
  const [dossiers, sessions, meetings] = await Promise.all([
    Promise.all(seasons.map(({ id }) => deps.nominations.listReported(id))),
    Promise.all(seasons.map(({ id }) => deps.sessions.listBySeason(id))),
    Promise.all(seasons.map(({ id }) => deps.sessions.listMeetings(id))),
  ]);

  const votes = [...sessions.flat(), ...meetings.flat()].filter(({ state }) => !["cancelled", "draft"].includes(state));
  const standing = dossiers.flat().filter((one) => hasLimitedPlaces(one) && (one.ending ?? "proposed") === "proposed");
  return {
    votedIds: new Set(votes.map(({ clusterId }) => clusterId)),
    competitorIds: new Set(standing.map(({ nominee }) => nominee.organisationId)),
  };
}
