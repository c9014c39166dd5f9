import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { formatLocality, type Localities } from "#schemas/values/province-name.ts";
import type { UnitContext } from "./stored-concerns.rules.ts";

type Subject = Pick<Nomination, "nominee">;

/** Reads the nominees' units, 100 at a time, and returns a lookup of each one's context. */
export async function loadUnitContexts(
  deps: Pick<Deps, "clock" | "registry">,
  nominations: readonly Subject[],
): Promise<(nomination: Subject) => UnitContext> {
  const now = deps.clock.now();
  const unitIds = new Set(nominations.map(({ nominee }) => nominee.organisationId));
  const found = await deps.registry.findOrganisations([...unitIds]);
  const units = new Map(found.map((unit) => [unit.id, unit]));
  const localities = found.some(({ place }) => place !== undefined) ? await loadLocalities(deps) : undefined;
  return ({ nominee }) => ({ now, unit: units.get(nominee.organisationId), localities });
}

async function loadLocalities({ clock, registry }: Pick<Deps, "clock" | "registry">): Promise<Localities> {
  const day = toLocalDate(clock.now());
  const alliances = await registry.listAlliances();
  return {
    day,
    current: alliances.filter((alliance) => isInForce(alliance, day)).map(formatLocality),
    former: alliances.filter(({ until = day }) => until < day).map(formatLocality),
  };
}
