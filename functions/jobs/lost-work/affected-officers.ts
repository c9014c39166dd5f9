import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Organisation, Person, Season } from "#schemas/registry/registry.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import type { LostWork } from "#schemas/runtime/operation.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

export type AffectedUnitDeps = Pick<Deps, "clock" | "nominations" | "registry" | "registrySheets">;

/**
 * The units that may have lost work: those that could enter a season, and all in a province with an open dossier, on
 * which a vote may have been opened after the backup.
 */
type AffectedUnits = {
  /** Every province that has units. */
  readonly provinces: readonly string[];
  /** The provinces with an open dossier, or with a season that took dossiers. */
  readonly activeProvinces: ReadonlySet<string>;
  readonly dossierOwnerIds: ReadonlySet<string>;
};

export async function loadAffectedUnits(deps: AffectedUnitDeps, loss: LostWork): Promise<AffectedUnits> {
  const { registry } = deps;
  const [alliances, national, nationalSeasons, open] = await Promise.all([
    registry.listAlliances(),
    registry.findOrganisations([nationalAllianceId]),
    registry.listSeasons(),
    listAllPages((cursor) => deps.nominations.listOpen(cursor, undefined, "all")),
  ]);
  const dossierOwnerIds = new Set(open.map(({ ownerId }) => ownerId));
  const provinces = [...new Set([...alliances, ...national].map(({ province }) => province))];
  if (hadIntake(nationalSeasons, loss)) return { provinces, activeProvinces: new Set(provinces), dossierOwnerIds };

  const withIntake = await mapInBatches(alliances, async ({ id }) =>
    hadIntake(await registry.listSeasons(id), loss) ? [id] : [],
  );
  const activeIds = [...withIntake.flat(), ...open.map(({ allianceId }) => allianceId)];
  return { provinces, activeProvinces: new Set(listProvincesOf(activeIds, alliances, loss)), dossierOwnerIds };
}

function hadIntake(seasons: readonly Season[], { since, until }: LostWork): boolean {
  return seasons.some(({ opens, closes }) => opens <= toLocalDate(until) && closes >= toLocalDate(since));
}

/** A merged alliance's seasons and blocs include the units of its former provinces. */
function listProvincesOf(
  allianceIds: readonly string[],
  alliances: readonly Organisation[],
  { until }: LostWork,
): string[] {
  const successors = successorsOn(alliances, toLocalDate(until));
  const toCurrentId = (id: string) => successors.get(id)?.id ?? id;
  const currentIds = new Set(allianceIds.map(toCurrentId));
  return alliances.filter(({ id }) => currentIds.has(toCurrentId(id))).map(({ province }) => province);
}

export async function listAffectedOfficers(
  { clock, registrySheets }: AffectedUnitDeps,
  { activeProvinces, dossierOwnerIds }: AffectedUnits,
  province: string,
): Promise<Person[]> {
  const units = await registrySheets.listUnits([province], toLocalDate(clock.now()));
  return units.flatMap(({ organisation, hasEnded, officers }) => {
    const mayHaveActed = !hasEnded && activeProvinces.has(province);
    return mayHaveActed || dossierOwnerIds.has(organisation.id) ? officers : [];
  });
}
