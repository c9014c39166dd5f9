import { nationalAllianceId } from "../../catalogue/national-alliance.ts";
import type { Nominee } from "../../nominations/nomination.ts";
import type { Organisation } from "../../registry/registry.ts";
import { completeAddress, formatLocality, namesLocality } from "../../values/province-name.ts";
import { type WordedUnit, wordNominee } from "./nominee-wording.rules.ts";

type Alliance = Pick<Organisation, "name" | "province"> & { readonly id?: string };

/** Words a line in the papers of a unit and of its alliance. `about` is the post, the unit and the address. */
export function wordProvincialLine(
  nominee: Nominee,
  unit: WordedUnit | undefined,
  alliance: Alliance,
): { readonly name: string; readonly about: string } {
  const { name, position, workplace } = wordNominee(nominee, unit);
  return { name, about: [position, workplace, formatAddress(unit, alliance)].filter(Boolean).join(", ") };
}

/** An outsider's award is recorded with the alliance, which is not her employer, so nothing is added. */
export function wordOutsiderLine(nominee: Nominee): { readonly name: string; readonly about: string } {
  const { name, position = "" } = wordNominee(nominee, undefined);
  return { name, about: position };
}

function formatAddress(unit: Pick<Organisation, "name" | "place"> | undefined, alliance: Alliance): string | undefined {
  // The national Alliance proposes units of every province.
  if (alliance.id === nationalAllianceId) return unit?.place ?? alliance.province;
  if (unit?.name === alliance.name) return undefined;
  const locality = formatLocality(alliance);
  return unit && namesLocality(unit.name, locality) ? unit.place : completeAddress(unit?.place, locality);
}
