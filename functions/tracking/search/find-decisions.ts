import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadManagedProvinces } from "#functions/registry/organisations/managed-provinces.ts";
import { locateDossiers, maxLocatedPerList } from "#functions/work/located/load-located.ts";
import type { WaitDeps } from "#functions/work/stalls/load-waits.ts";
import type { Decision } from "#schemas/decision.ts";
import { parseDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { isNationalUnit } from "#schemas/rules/registry/national-unit.rules.ts";
import { citesProvincialDecision } from "#schemas/submissions/issuer-code.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { DecisionResult } from "./search.page.tsx";

/** Numbers start again each year, and a cited number often lacks its year. */
const searchedYears = 5;

/** Finds the decisions with a cited number. A reviewer finds published ones, with the province's dossiers. */
export async function findDecisions(
  deps: WaitDeps & Pick<Deps, "clock" | "decisions" | "nominations" | "registry">,
  viewer: Viewer,
  text: string,
): Promise<DecisionResult[]> {
  const { number, year } = parseDecisionNumber(text);
  if (number === undefined || citesProvincialDecision(text)) return [];
  const thisYear = yearOf(toLocalDate(deps.clock.now()));
  const years = year === undefined ? Array.from({ length: searchedYears }, (_, age) => thisYear - age) : [year];
  const provinces = findDeskSeat(viewer) ? undefined : await loadManagedProvinces(deps, viewer);
  const found = await Promise.all(years.map((one) => deps.decisions.findByNumber(number, one)));
  const results = await Promise.all(
    found.map(async (decision) => {
      if (decision?.date === undefined || (provinces && decision.state !== "published")) return [];
      const awardees = provinces ? await loadAwardeesOfProvinces(deps, decision, provinces) : decision.awardees;
      const ids = awardees.map(({ nominationId }) => nominationId);
      const nominations = await deps.nominations.findMany(ids.slice(0, maxLocatedPerList));
      const dossiers = await locateDossiers(deps, viewer, nominations);
      return [{ id: decision.id, number, date: decision.date, dossiers, dossierCount: ids.length }];
    }),
  );
  return results.flat();
}

/** A decision gives only an awardee's address, so the units say which of them are national. */
async function loadAwardeesOfProvinces(
  { registry }: Pick<Deps, "registry">,
  { awardees }: Decision,
  provinces: readonly string[],
): Promise<Decision["awardees"]> {
  const addressed = awardees.filter(({ province }) => provinces.includes(province));
  const units = await registry.findOrganisations([...new Set(addressed.map(({ nominee }) => nominee.organisationId))]);
  const nationalIds = new Set(units.filter(isNationalUnit).map(({ id }) => id));
  return addressed.filter(({ nominee }) => !nationalIds.has(nominee.organisationId));
}
