import type { Deps } from "#functions/ports/deps.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { type DuplicateUnit, rankDuplicateUnits, type UnitIdentity } from "./duplicate-unit.rules.ts";

/** Lists the active units of its province that a unit may duplicate, the strongest match first. */
export async function listDuplicateUnits(
  { registry }: Pick<Deps, "registry">,
  unit: UnitIdentity & Pick<Organisation, "province"> & Partial<Pick<Organisation, "id">>,
  day: LocalDate,
): Promise<DuplicateUnit[]> {
  // The index holds names without accents, so the units themselves are compared.
  const ids = new Set((await registry.listSimilarUnits(unit, day)).map(({ id }) => id));
  if (unit.id !== undefined) ids.delete(unit.id);
  return ids.size === 0 ? [] : rankDuplicateUnits(await registry.findOrganisations([...ids]), unit);
}
