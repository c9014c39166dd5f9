import { nationalProvince } from "../registry/register-row.ts";
import type { Organisation } from "../registry/registry.ts";
import { getRegisterProvince } from "../rules/award-standing.rules.ts";
import type { EarlierAward } from "./earlier-award.ts";

/** An alliance does not oversee its own entries, except for a person's line on a recorded paper or list. */
export function isAllianceOwnEntry(
  unit: Organisation,
  { nomineeKind, source, corrects, listed }: EarlierAward,
): boolean {
  const isPersonsLine = nomineeKind === "individual" && (source ?? corrects ?? listed) !== undefined;
  return unit.kind === "provincial-alliance" && !isPersonsLine;
}

/** Returns the province whose reviewers are first asked to confirm an entry, or `nationalProvince` for the desk. */
export const getConfirmingProvince = (unit: Organisation | undefined, entry: EarlierAward): string =>
  unit && isAllianceOwnEntry(unit, entry) ? nationalProvince : getRegisterProvince(unit);
