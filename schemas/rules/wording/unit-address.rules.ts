import { nationalAllianceId } from "../../catalogue/national-alliance.ts";
import type { Organisation } from "../../registry/registry.ts";
import { completeAddress, formatLocality, namesLocality } from "../../values/province-name.ts";

type Alliance = Pick<Organisation, "name" | "province"> & { readonly id?: string };

/** Formats the address that ends a line in the papers of a unit and of its alliance. */
export function formatUnitAddress(
  unit: Pick<Organisation, "name" | "place"> | undefined,
  alliance: Alliance,
): string | undefined {
  // The national Alliance proposes units of every province.
  if (alliance.id === nationalAllianceId) return unit?.place ?? alliance.province;
  if (unit?.name === alliance.name) return undefined;
  const locality = formatLocality(alliance);
  return unit && namesLocality(unit.name, locality) ? unit.place : completeAddress(unit?.place, locality);
}
