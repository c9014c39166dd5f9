import { UnitName } from "../../../../schemas/registry/registry.ts";
import { isInForce } from "../../../../schemas/values/dates.ts";
import {
  matchesSearch,
  toSearchWords,
  normaliseRegistrationNumber,
  normaliseUnitName,
} from "../../../../schemas/values/normalise-text.ts";
import type { Registry } from "../../../ports/registry/registry.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

/** Maximum number of units read per name or registration number, including past ones. */
const maxDuplicates = 50;

/** The approximate number of names that a search reads. */
const maxNames = 200;

/**
 * Creates the registry's methods that count and search a province's units. They read name rows,
 * which are much smaller than the units.
 */
export const createUnitNameMethods = (
  table: WorkTable,
): Pick<Registry, "listSimilarUnits" | "countUnits" | "searchUnits"> => ({
  countUnits: async (province, day) =>
    (await table.count({ partition: keys.unitName(province, "").PK, inForceOn: day })).matched,
  searchUnits: async (province, day, name) => {
    const { PK: partition } = keys.unitName(province, "");
    const query = { partition, nameContains: normaliseUnitName(name), inForceOn: day };
    const { matched, scanned } = await table.count(query);
    if (matched === 0) return searchByWords(table, query, name);
    // For a common word, scan only far enough to find about `maxNames` matches.
    const scanLimit = matched > maxNames ? Math.ceil((scanned * maxNames) / matched) : undefined;
    const names = await table.queryAll(UnitName, query, scanLimit);
    return { names, total: matched };
  },
  listSimilarUnits: async (unit, day) => {
    const { province, name, registrationNumber = "" } = unit;
    const number = normaliseRegistrationNumber(registrationNumber);
    const [byName, byNumber] = await Promise.all([
      table.query(UnitName, {
        index: "byPlace",
        partition: indexPartitions.placeOfUnitName(province, normaliseUnitName(name)),
        limit: maxDuplicates,
      }),
      number === ""
        ? { items: [] }
        : table.query(UnitName, {
            index: "byQueue",
            partition: indexPartitions.queueOfRegistrationNumber(province, number),
            limit: maxDuplicates,
          }),
    ]);
    return [...byName.items, ...byNumber.items].filter((candidate) => isInForce(candidate, day));
  },
});

/** Returns a text that every name row with all the words of a search contains. */
export function findFilterWord(search: string): string | undefined {
  // A final "i" may be stored as "y", and nearly every name has "htx".
  return toSearchWords(search)
    .filter((word) => word !== "htx")
    .map((word) => word.replace(/(?<=.)i$/u, ""))
    .toSorted((a, b) => b.length - a.length)[0];
}

/** Finds the names that have all the words of a search, though not as one phrase. */
async function searchByWords(
  table: WorkTable,
  query: { readonly partition: string; readonly inForceOn: string },
  search: string,
): ReturnType<Registry["searchUnits"]> {
  const longest = findFilterWord(search);
  if (longest === undefined || longest === normaliseUnitName(search))
    return { names: [], total: 0 };
  const rows = await table.queryAll(UnitName, { ...query, nameContains: longest });
  const names = rows.filter(({ name }) => matchesSearch(name, search));
  return { names: names.slice(0, maxNames), total: names.length };
}
