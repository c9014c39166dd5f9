import type { Deps } from "#functions/ports/deps.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { matchesSearch } from "#schemas/values/normalise-text.ts";

/** A search by name reads all nominations of each unit. */
const maxUnits = 10;

/** Finds the first units and alliances of a name. A waiting or refused unit is found once it has a dossier. */
export async function findUnits(
  { registry }: Pick<Deps, "registry">,
  name: string,
): Promise<{ readonly units: readonly Organisation[]; readonly hasMore: boolean }> {
  const byEnd = await registry.searchAllUnits(name, "end");
  const [listed, lookedUp, alliances] = await Promise.all([
    byEnd.units.length > 0 ? byEnd : registry.searchAllUnits(name, "anywhere"),
    registry.lookUpUnits(name, undefined, { includesUnlisted: true }),
    registry.listAlliances(),
  ]);

  const all = [
    ...listed.units,
    ...lookedUp.units.filter((unit) => !isListedOrganisation(unit)),
    ...alliances.filter((alliance) => matchesSearch(alliance.name, name)),
  ];
  return { units: all.slice(0, maxUnits), hasMore: listed.hasMore || all.length > maxUnits };
}
