import * as z from "zod";
import { splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { AwardRegister, RegisterQuery } from "#functions/ports/registry/award-register.ts";
import { RegisterRow } from "#schemas/registry/register-row.ts";
import { isListedEntry } from "#schemas/rules/award-standing.rules.ts";
import { sum } from "#schemas/values/sum.ts";
import { indexPartitions } from "../index-partitions.ts";
import { encodeCursor, getCursorAttribute } from "../list-cursor.ts";
import type { WorkTable } from "../work-table.ts";
import { listAwardHistory } from "./dynamo-past-awards.ts";
import { toProvincePrefix } from "./register-keys.ts";

const IndexKey = z.object({ PK: z.string(), SK: z.string(), holderPK: z.string(), holderSK: z.string() });
const KeyedRow = z.looseObject({}).transform((item) => ({ row: RegisterRow.parse(item), key: IndexKey.parse(item) }));

const listAttributes = (): string[] => [
  ...new Set([IndexKey, ...RegisterRow.options].flatMap(({ shape }) => Object.keys(shape))),
];

const maxNameMatches = 20;

/** DynamoDB applies a limit before a filter, and a reviewer's filter passes one province of 34. */
const maxFilteredNameRows = 34 * maxNameMatches;

/** DynamoDB limits an expression to 4 KB. */
const maxIdsPerFilter = 100;

export const dynamoAwardRegister = (table: WorkTable): AwardRegister => ({
  listByYear: (query) => listByYear(table, query),
  listByUnit: async (organisationId) =>
    (await listAwardHistory(table, organisationId)).filter((row) => row.state === undefined || isListedEntry(row)),
  countGrants: async (year, provinces, submissionIds) => {
    const counts = splitIntoBatches(submissionIds, maxIdsPerFilter).flatMap((anyOf) =>
      [...new Set(provinces.map(toProvincePrefix))].map((prefix) =>
        table.count({
          index: "byHolder",
          partition: indexPartitions.holderOfEntries(year),
          prefix,
          where: [
            { attribute: "source.submissionId", anyOf },
            { attribute: "state", anyOf: ["confirmed", "waiting"] },
          ],
        }),
      ),
    );
    return sum((await Promise.all(counts)).map(({ matched }) => matched));
  },
  searchByName: async (name, provinces, cursor) => {
    const prefixes = provinces?.map(toProvincePrefix);
    if (prefixes?.length === 0) return { items: [] };
    const page = await table.queryLagging(KeyedRow, {
      index: "byDue",
      partition: indexPartitions.dueOfAwardee(name),
      where: prefixes && [{ attribute: "holderSK", anyOf: prefixes }],
      newestFirst: true,
      cursor,
      limit: prefixes ? maxFilteredNameRows : maxNameMatches,
      projection: listAttributes(),
    });
    // The filter also matches in the middle of a key.
    const own = page.items.filter(({ key }) => prefixes?.some((prefix) => key.holderSK.startsWith(prefix)) ?? true);
    return { ...page, items: own.map(({ row }) => row) };
  },
});

/** Each province has a range of past awards and one of entries. A cursor lies in one of these ranges. */
async function listByYear(
  table: WorkTable,
  { year, provinces, hasEntries, limit, cursor }: RegisterQuery,
): Promise<Page<RegisterRow>> {
  const partitions = [
    indexPartitions.holderOfAwards(year),
    ...(provinces && hasEntries ? [indexPartitions.holderOfEntries(year)] : []),
  ];
  const prefixes = provinces ? [...new Set(provinces.map(toProvincePrefix))] : [""];
  const ranges = prefixes.flatMap((prefix) => partitions.map((partition) => ({ partition, prefix })));
  const resumed = ranges.findIndex(
    ({ partition, prefix }) =>
      getCursorAttribute(cursor ?? "", "holderPK") === partition &&
      getCursorAttribute(cursor ?? "", "holderSK")?.startsWith(prefix),
  );

  const found: z.infer<typeof KeyedRow>[] = [];
  for (const [index, range] of ranges.entries()) {
    // One row beyond the page shows whether another range continues it.
    if (index < resumed || found.length > limit) continue;
    const query = { ...range, index: "byHolder", projection: listAttributes() } as const;
    let after = index === resumed ? cursor : undefined;
    do {
      const page = await table.queryLagging(KeyedRow, { ...query, cursor: after, limit: limit + 1 - found.length });
      found.push(...page.items.filter(({ row }) => !("isInRegistryFile" in row)));
      after = page.next;
    } while (after !== undefined && found.length <= limit);
  }

  const next = found.length > limit ? encodeCursor(found[limit - 1]?.key) : undefined;
  return { items: found.slice(0, limit).map(({ row }) => row), ...(next !== undefined && { next }) };
}
