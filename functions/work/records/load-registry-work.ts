import { suggestAwardYear } from "#functions/campaigns/award-year.ts";
import { unitObstacles } from "#functions/nominations/eligibility/eligibility.rules.ts";
import { loadMergedAlliances } from "#functions/nominations/eligibility/load-lineages.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { type ListedWork, markCut, type Work } from "#functions/who-may-act/asked/task.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { nationalProvince } from "#schemas/registry/register-row.ts";
import type { Organisation, RoleName, Season } from "#schemas/registry/registry.ts";
import { getRegisterProvince } from "#schemas/rules/award-standing.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { listWork } from "../kinds.rules.ts";
import { findOwnAlliance } from "../registry/vacancies.rules.ts";
import type { PersonLists } from "./query-lists.ts";
import type { WorkDeps } from "./work-deps.ts";

/** Loads what is asked of an officer's units as such: pledges, open seasons and refused requests. */
export async function loadUnitWork(
  { registry, clock }: WorkDeps,
  viewer: Viewer,
  { years, known: { seasons = [] }, owned }: PersonLists,
  pendingOrganisations: Promise<readonly Organisation[]>,
): Promise<Work[]> {
  const now = clock.now();
  const today = toLocalDate(now);
  const ids = organisationsOf(viewer, "officer");
  if (ids.length === 0) return [];

  const current = years.filter(({ year }) => year >= Number(today.slice(0, 4)));
  const open = seasons.filter(({ opens, closes }) => opens <= today && today <= closes);
  const [organisations, campaigns, ...pledges] = await Promise.all([
    pendingOrganisations,
    registry.findCampaignsForSeasons(open),
    ...current.map((year) => registry.findPledges(year, ids)),
  ]);

  const units = organisations.filter((unit) => ids.includes(unit.id) && unitObstacles(unit, today).length === 0);
  const provincialSeasons = await loadProvincialSeasons({ registry }, units, today);

  const listPledgeWork = (unit: Organisation) =>
    current.flatMap((year, index) => {
      const pledge = pledges[index]?.find(({ organisationId }) => organisationId === unit.id);
      const seat = { role: "officer", organisationId: unit.id } as const;
      return listWork("pledge", { year, seat, pledge }, now);
    });

  const listSeasonWork = (unit: Organisation) =>
    [...(provincialSeasons.get(getRegisterProvince(unit)) ?? []), ...open].flatMap((season) => {
      const campaign = campaigns.find(({ id }) => id === season.campaignId);
      const hasNominated = owned.items.some((one) => one.ownerId === unit.id && one.seasonId === season.id);
      return listWork("season", { season, campaign, unit, hasNominated }, now);
    });

  return units.flatMap((unit) => [
    ...listWork("join", { unit, allianceId: undefined }, now),
    ...listPledgeWork(unit),
    ...listSeasonWork(unit),
  ]);
}

/** Loads the seasons that the alliances of the units' provinces run themselves, by province. */
async function loadProvincialSeasons(
  { registry }: Pick<WorkDeps, "registry">,
  units: readonly Organisation[],
  today: LocalDate,
): Promise<Map<string, readonly Season[]>> {
  const provinces = new Set(units.map(getRegisterProvince));
  provinces.delete(nationalProvince);

  const perProvince = [...provinces].map(async (province) => {
    const alliance = await registry.findAllianceByProvince(province, today);
    return [province, alliance ? await registry.listSeasons(alliance.id) : []] as const;
  });
  return new Map(await Promise.all(perProvince));
}

/** Loads an administrator's work on the registry, such as vacant seats and a missing season. */
export async function loadRegistryWork(
  { registry, clock, taskSources }: WorkDeps,
  { clusters, known: { seasons = [], seats } }: PersonLists,
): Promise<Work[]> {
  // Only an administrator's lists have the seats.
  if (!seats) return [];

  const ownProvince = (await taskSources.findOwnAlliance())?.province;
  const alliance =
    ownProvince === undefined
      ? undefined
      : findOwnAlliance(await registry.listAlliances(), ownProvince, toLocalDate(clock.now()));
  if (alliance) {
    const hasSeason = (await registry.listSeasons(alliance.id)).length > 0;
    return listWork("registry", { organisations: [alliance], seats, hasSeason, servesOneProvince: true }, clock.now());
  }

  const ids = [nationalAllianceId, ...clusters.flatMap(({ members }) => members)];
  const organisations = await registry.findOrganisations(ids);
  return listWork("registry", { organisations, seats, hasSeason: seasons.length > 0 }, clock.now());
}

/** Loads a reviewer's part of the setup, on a system that serves only her province. */
export async function loadProvinceSetupWork(
  { registry, clock, taskSources }: WorkDeps,
  viewer: Viewer,
): Promise<Work[]> {
  // An administrator has these steps in her checklist.
  if (!findViewerSeat(viewer, ["reviewer"]) || findViewerSeat(viewer, ["administrator"])) return [];

  const now = clock.now();
  const [own, alliances] = await Promise.all([
    taskSources.findOwnAlliance(),
    registry.findOrganisations(organisationsOf(viewer, "reviewer")),
  ]);
  const alliance = findOwnAlliance(alliances, own?.province, toLocalDate(now));
  if (!alliance) return [];

  const seasons = await registry.listSeasons(alliance.id);
  const year = await suggestAwardYear({ registry }, toLocalDate(now), { allianceId: alliance.id, isServedAlone: true });
  const blocs = await registry.listClusters(year, alliance.id);
  return listWork("provinceSetup", { allianceId: alliance.id, seasons, year, blocs }, now);
}

const organisationsOf = ({ seats }: Viewer, name: RoleName): string[] =>
  seats.filter(({ role }) => role === name).map(({ organisationId }) => organisationId);

/** Loads the papers of merged alliances that await an answer or a signature, as the successor's. */
export async function loadInheritedSubmissionWork(deps: WorkDeps, viewer: Viewer): Promise<Work[]> {
  const alliances = await deps.registry.findOrganisations(organisationsOf(viewer, "reviewer"));
  const perAlliance = alliances.map(async (alliance) => {
    const merged = await loadMergedAlliances(deps, alliance);
    const lists = await Promise.all(merged.map(({ id }) => deps.taskSources.listAwaitedAnswers(id)));
    return lists.flat().flatMap((one) => listWork("submission", { ...one, allianceId: alliance.id }, deps.clock.now()));
  });
  return (await Promise.all(perAlliance)).flat();
}

/** Loads the dossiers that lack a province's submission. */
export async function loadUnsubmittedWork(deps: WorkDeps, { appraised }: PersonLists): Promise<ListedWork[]> {
  const now = deps.clock.now();
  const perAlliance = appraised.map(async ({ unsubmitted: { items, hasMore } }) => {
    const found = await deps.nominations.findMany(items);
    return markCut(
      found.flatMap((nomination) => listWork("dossier", { nomination }, now)),
      hasMore,
    );
  });
  return (await Promise.all(perAlliance)).flat();
}
