import type { Deps } from "#functions/ports/deps.ts";
import { type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { findCurrentAlliance } from "#schemas/rules/registry/successors.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { formatLegacyLocality, formatLocality } from "#schemas/values/province-name.ts";
import {
  previewDecisionLines,
  previewProvincialLines,
  type PrintedLine,
  type TypedLine,
} from "./printed-lines.rules.ts";

/** Words a unit's nominees as the award's papers would today. */
export async function loadPrintedLines(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  { award, owner }: { readonly award: AwardCode; readonly owner: Organisation },
  typed: readonly TypedLine[],
): Promise<PrintedLine[]> {
  if (typed.length === 0) return [];
  const { province } = owner;
  const alliance = findCurrentAlliance(await registry.listAlliances(), province, toLocalDate(clock.now()));

  if (isNationalAward(award))
    return previewDecisionLines(typed, owner, alliance ? formatLocality(alliance) : formatLegacyLocality(province));
  return previewProvincialLines(typed, owner, alliance ?? { id: nationalAllianceId, name: "", province });
}
