import type { Deps } from "#functions/ports/deps.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Pledge, CampaignYearKey } from "#schemas/registry/pledge.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { type MissingPledgeObstacle, registrationState, requiredPledgeYear } from "./pledge.rules.ts";

type Unit = Pick<Organisation, "id" | "predecessors">;

type IntendedNomination = {
  readonly season: Season;
  readonly award: AwardCode;
  readonly owner: Unit;
};

/**
 * Returns an obstacle if the award requires the year's pledge and neither the unit nor a predecessor has signed it;
 * otherwise an empty list.
 */
export async function findPledgeObstacles(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  { season, award, owner }: IntendedNomination,
): Promise<readonly MissingPledgeObstacle[]> {
  const key = requiredPledgeYear(season, award);
  if (!key) return [];
  const [year, pledges] = await Promise.all([registry.findCampaignYear(key), loadPledges(registry, key, owner)]);
  if (!year || pledges.some(({ signed }) => signed !== undefined)) return [];
  const own = pledges.find(({ organisationId }) => organisationId === owner.id);
  const state = registrationState(year, own, toLocalDate(clock.now()));
  return [{ kind: "not-pledged", year, unitId: owner.id, state }];
}

/**
 * Loads the signed pledge of a unit, or of an alliance merged into it, for an annual season's year. Returns undefined
 * if there is none.
 */
export async function findSignedPledge(
  { registry }: Pick<Deps, "registry">,
  season: Season | undefined,
  owner: Unit | undefined,
): Promise<Pledge | undefined> {
  if (season?.kind !== "annual" || season.campaignId === undefined || !owner) return undefined;
  const campaignYear = { campaignId: season.campaignId, year: season.year };
  return (await loadPledges(registry, campaignYear, owner)).find(({ signed }) => signed !== undefined);
}

/** Loads a unit's own pledges of every year. */
export async function loadAllPledges({ registry }: Pick<Deps, "registry">, unitId: string): Promise<Pledge[]> {
  const years = await registry.listCampaignYears();
  const pledges = await Promise.all(years.map((year) => registry.findPledges(year, [unitId])));
  return pledges.flat();
}

const loadPledges = (
  registry: Deps["registry"],
  campaignYear: CampaignYearKey,
  owner: Unit,
): Promise<readonly Pledge[]> => registry.findPledges(campaignYear, [owner.id, ...owner.predecessors]);
