import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Organisation, PastAward } from "#schemas/registry/registry.ts";
import { awardRowStanding, getRegisterProvince, isListedEntry } from "#schemas/rules/award-standing.rules.ts";
import { toUnitSortKey } from "#schemas/values/name-order.ts";
import { indexPartitions } from "../index-partitions.ts";

/** The beginning of the sort keys of a province's rows. The national Alliance's own units come first. */
export const toProvincePrefix = (province: string): string => `${toUnitSortKey(province)}#`;

/**
 * Builds the attributes that list a row in the register and, unless a decision of this system made it, under its name.
 * Every writer replaces the whole row, so each must add them.
 */
export function buildRegisterKeys(
  row: EarlierAward | PastAward,
  unit: Pick<Organisation, "kind" | "province"> | undefined,
): Readonly<Record<string, string>> {
  const isEntry = "issuer" in row;
  // An entry that a registry file's row stands for is not shown, but its season counts it.
  if (isEntry && !isListedEntry(row) && !row.isInRegistryFile) return {};
  const listedUnder = getRegisterProvince(unit);
  const { name } = awardRowStanding(row);
  return {
    listedUnder,
    holderPK: isEntry ? indexPartitions.holderOfEntries(row.year) : indexPartitions.holderOfAwards(row.year),
    // The first name keeps a corrected row on its page.
    holderSK: `${toProvincePrefix(listedUnder)}${row.award}#${row.organisationId}#${toUnitSortKey(row.nominee)}`,
    ...(!(isEntry ? row.isInRegistryFile : row.decidedHere) && {
      duePK: indexPartitions.dueOfAwardee(name),
      dueSK: String(row.year),
    }),
  };
}
