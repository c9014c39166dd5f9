import * as z from "zod";
import type { Registry } from "#functions/ports/registry/registry.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { Organisation, UnitName } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";
import { toUnitSortKey } from "#schemas/values/name-order.ts";
import { matchesSearch, normaliseRegistrationNumber, normaliseUnitName } from "#schemas/values/normalise-text.ts";
import { indexPartitions } from "../index-partitions.ts";
import { claimKey, ClaimRow } from "../indexes/claims.ts";
import { keys } from "../keys.ts";
import { toTellingWords } from "../search/lookup-rows.ts";
import type { TableQuery } from "../table-query.ts";
import type { WorkTable } from "../work-table.ts";

/** Maximum number of units read per name or registration number, including past ones. */
const maxDuplicates = 50;

/** The approximate number of names that a search reads. */
const maxNames = 200;

/**
 * Creates the registry's methods that search a province's units. They read name rows, which are much smaller
 * than the units.
 */
export const createUnitNameMethods = (
  table: WorkTable,
): Pick<Registry, "listSimilarUnits" | "listUnitsNamedIn" | "searchUnits"> => ({
  searchUnits: async (province, day, name) => {
    const { PK: partition } = keys.unitName(province, "");
    const where = [{ attribute: "name", anyOf: [normaliseUnitName(name)] }];
    const query = { partition, where, inForceOn: day };
    const { matched, scanned } = await table.count(query);
    if (matched === 0) return searchByWords(table, query, name);
    // For a common word, scan only far enough to find about `maxNames` matches.
    const scanLimit = matched > maxNames ? Math.ceil((scanned * maxNames) / matched) : undefined;
    const names = await table.queryAll(UnitName, query, scanLimit);
    return { names, total: matched };
  },
  listUnitsNamedIn: async (province, texts) => {
    const query = { partition: keys.unitName(province, "").PK, projection: ["id", "name"] };
    const names = await table.queryAll(UnitName.pick({ id: true, name: true }), query);
    const searched = texts.map((text) => toLettersAndDigits(normaliseUnitName(text))).join(" ");
    const named = names.filter(({ name }) => searched.includes(toLettersAndDigits(name)));
    return table.getMany(
      Organisation,
      named.map(({ id }) => keys.organisation(id)),
    );
  },
  listSimilarUnits: async (unit, day) => {
    const { province, name, registrationNumber = "" } = unit;
    const number = normaliseRegistrationNumber(registrationNumber);
    const [byName, byNumber] = await Promise.all([
      table.queryLagging(UnitName, {
        index: "byPlace",
        partition: indexPartitions.placeOfUnitName(province, normaliseUnitName(name)),
        limit: maxDuplicates,
      }),
      number === "" ? [] : findByNumber(table, indexPartitions.queueOfRegistrationNumber(province, number)),
    ]);
    return [...byName.items, ...byNumber].filter((candidate) => isInForce(candidate, day));
  },
});

const toLettersAndDigits = (name: string): string => name.replaceAll(/[^\p{L}\d]/gu, "");

/** The claim row knows a new number. The index adds ended units, and those not yet claimed. */
async function findByNumber(table: WorkTable, partition: string): Promise<UnitName[]> {
  const [claim, indexed] = await Promise.all([
    table.get(ClaimRow, claimKey("registration-number", partition)),
    table.queryAllLagging(UnitName, { index: "byQueue", partition, isRechecked: true }, maxDuplicates),
  ]);
  const NumberedName = UnitName.extend({ queuePK: z.string().optional() });
  const holder = claim && (await table.get(NumberedName, claim.holder));
  return holder?.queuePK === partition && !indexed.some(({ id }) => id === holder.id)
    ? [UnitName.parse(holder), ...indexed]
    : indexed;
}

/** Lists a province's active organisations by kind and name. Their name rows say which there are. */
export async function listProvinceUnits(
  table: WorkTable,
  province: string,
  day: LocalDate,
  { includesEnded = false } = {},
): Promise<Organisation[]> {
  const query = { partition: keys.unitName(province, "").PK, projection: ["id"] };
  const names = await table.queryAll(UnitName.pick({ id: true }), query);
  const units = await table.getMany(
    Organisation,
    names.map(({ id }) => keys.organisation(id)),
  );
  // A unit that a merger moved keeps its name row in the old province.
  return units
    .filter((unit) => unit.province === province && (includesEnded ? unit.from <= day : isInForce(unit, day)))
    .map((unit) => ({ unit, sortKey: `${unit.kind}#${toUnitSortKey(unit.name)}#${unit.id}` }))
    .toSorted((a, b) => (a.sortKey < b.sortKey ? -1 : 1))
    .map(({ unit }) => unit);
}

/** Returns a filter that every name row with all the words of a search passes. */
export function buildWordFilter(search: string): TableQuery["where"] {
  const [longest] = toTellingWords(search).toSorted((a, b) => b.length - a.length);
  return longest === undefined ? undefined : [{ attribute: "searchKey", anyOf: [longest] }];
}

/** Finds the names that have all the words of a search, though not as one phrase. */
async function searchByWords(
  table: WorkTable,
  query: { readonly partition: string; readonly inForceOn: string },
  search: string,
): ReturnType<Registry["searchUnits"]> {
  const where = buildWordFilter(search);
  if (!where) return { names: [], total: 0 };
  const rows = await table.queryAll(UnitName, { ...query, where });
  const names = rows.filter(({ name }) => matchesSearch(name, search));
  return { names: names.slice(0, maxNames), total: names.length };
}
