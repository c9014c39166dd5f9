import { registrationState } from "#functions/campaigns/pledge.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { UnitRegistration } from "./registrations.page.tsx";

/** Loads the campaigns of this year or later for which the given units can register now or have registered. */
export async function loadUnitRegistrations(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  unitIds: readonly string[],
): Promise<readonly UnitRegistration[]> {
  if (unitIds.length === 0) return [];
  const today = toLocalDate(clock.now());
  const years = (await registry.listCampaignYears()).filter(({ year }) => year >= Number(today.slice(0, 4)));
  const perYear = await mapInBatches(years, async (year) => {
    const pledges = await registry.findPledges(year, unitIds);
    return unitIds.flatMap((unitId): UnitRegistration[] => {
      const pledge = pledges.find(({ organisationId }) => organisationId === unitId);
      if (pledge?.signed) return [{ year, unitId, state: "signed" }];
      const state = registrationState(year, pledge, today);
      return state === "over" ? [] : [{ year, unitId, state }];
    });
  });
  return perYear.flat();
}
