import * as z from "zod";
import {
  listedNominationAttributes,
  ListedNomination,
  Nomination,
} from "../../../../schemas/nominations/nomination.ts";
import { Id } from "../../../../schemas/primitives.ts";
import type { NominationStore, OpenNominationFilter } from "../../../ports/nominations/nominations.ts";
import type { Page } from "../../../ports/paging.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import { getCursorAttribute, encodeCursor } from "../list-cursor.ts";
import { maxExcludedTexts, type TextFilter } from "../query-filter.ts";
import type { IndexQuery } from "../table-query.ts";
import type { WorkTable } from "../work-table.ts";
import { matchesNameSuffix, buildNameQuery } from "./name-index.ts";

const pageSize = 50;
const sweepBatchSize = 200;
/**
 * Rows scanned per shard by the first query of a filtered page. With long dossiers, no more fit in DynamoDB's 1 MB
 * response.
 */
const scanLimit = 130;
/** A search by name also loads its matches from the name index, so it scans less. */
const nameScanLimit = 70;
/** With this the shards cover a season of 800. A page's 20 requests leave no room for a third query. */
const secondScanLimit = 220;

/** The desk lists only national nominations. The sweep also keeps the provinces' own moving. */
const sweptPartitions = [...indexPartitions.dueOfNominations(), indexPartitions.dueOf("PROVINCIAL-NOMINATIONS")];

/** The position at which the sweep resumes; empty for the start of the list. */
const SweepPositionRow = z.object({ place: z.string() });

export const buildDueSortKey = ({ due = "9999", id }: Pick<Nomination, "due" | "id">) => `${due}#${id}`;

const compareByDue = (nomination: ListedNomination, other: ListedNomination) =>
  buildDueSortKey(nomination) < buildDueSortKey(other) ? -1 : 1;

/**
 * Creates the nomination store's methods that list open nominations by due date, for pages and for
 * the sweep.
 */
export const createOpenNominationMethods = (table: WorkTable): Pick<NominationStore, "listOpen" | "sweep"> => ({
  listOpen: async (cursor = "", filter = {}) => {
    const { nomineeName = "", matches = () => true, frozen, limit = pageSize } = filter;
    const part = {
      schema: ListedNomination,
      projection: listedNominationAttributes(),
      hasAttribute: frozen === true ? "frozen" : undefined,
      where: buildTextFilters(filter),
    };
    if (nomineeName === "") return listOpenAfter(table, part, cursor, limit, filter);
    const listOtherMatches = (position: string) =>
      listOpenAfter(table, { ...part, limit: Math.max(nameScanLimit, limit) }, position, limit, {
        ...filter,
        matches: (nomination) => matches(nomination) && !matchesNameSuffix(nomination.nominee.name, nomineeName),
      });
    if (cursor.includes("#")) return listOtherMatches(cursor);
    const { ids, next } = await findIdsByName(table, nomineeName, {
      cursor,
      limit: Math.ceil(limit / 2),
    });
    // Other matches follow only after all name matches have been returned.
    const hasAllNameMatches = cursor === "" && next === undefined;
    const [found, otherMatches] = await Promise.all([
      table.getMany(Nomination, ids.map(keys.nomination)),
      hasAllNameMatches ? listOtherMatches("") : { items: [], next: next ?? "#" },
    ]);
    // The name index is eventually consistent, so check the loaded rows again.
    const nameMatches = found.filter((nomination) => nomination.state !== "closed" && matches(nomination));
    return {
      ...otherMatches,
      items: [...nameMatches, ...otherMatches.items].toSorted(compareByDue),
    };
  },
  sweep: async (processBatch) => {
    let { place: position } = (await table.get(SweepPositionRow, keys.sweepPosition())) ?? {
      place: "",
    };
    for (;;) {
      const part = await listOpenAfter(
        table,
        { schema: Nomination, partitions: sweptPartitions, isRechecked: true },
        position,
        sweepBatchSize,
      );
      const isLast = part.next === undefined;
      const shouldStop = await processBatch(part.items, { isFirst: position === "", isLast });
      position = part.next ?? "";
      await table.write([{ put: { ...keys.sweepPosition(), place: position } }]);
      if (shouldStop || position === "") return;
    }
  },
});

/**
 * Finds the ids of open nominations whose nominee's name has the given suffix, across all shards.
 */
const findIdsByName = async (
  table: WorkTable,
  suffix: string,
  paging: { readonly cursor: string; readonly limit: number },
): Promise<{ readonly ids: readonly Id[]; readonly next?: string }> => {
  const nameQuery = buildNameQuery("NOMINEES", suffix);
  if (!nameQuery) return { ids: [] };
  const query = { ...nameQuery, ...paging, projection: ["id"] };
  const { items, ...rest } = await table.queryLagging(Nomination.pick({ id: true }), query);
  return { ids: items.map(({ id }) => id), ...rest };
};

function buildTextFilters({ seasonId, stage, exceptProvinces = [] }: OpenNominationFilter): TextFilter[] {
  const filters: TextFilter[] = [];
  if (seasonId !== undefined) filters.push({ attribute: "seasonId", anyOf: [seasonId] });
  if (stage === "returned") filters.push({ attribute: "state", anyOf: [stage] });
  else if (stage) filters.push({ attribute: "queuePK", anyOf: [`#${stage}`] });
  if (exceptProvinces.length > 0)
    filters.push({ attribute: "province", noneOf: exceptProvinces.slice(0, maxExcludedTexts) });
  return filters;
}

/** Reads on if a filter has let fewer than `wanted` rows through. */
async function readShard<Schema extends z.ZodType>(
  table: WorkTable,
  schema: Schema,
  wanted: number,
  query: IndexQuery,
): Promise<Page<z.output<Schema>>> {
  const page = await table.queryLagging(schema, query);
  if (page.next === undefined || page.items.length >= wanted) return page;
  const rest = await table.queryLagging(schema, {
    ...query,
    limit: secondScanLimit,
    cursor: page.next,
  });
  return { ...rest, items: [...page.items, ...rest.items] };
}

/** Lists the open nominations after a position in due date order, merging the shards. */
const listOpenAfter = async <Schema extends z.ZodType<ListedNomination>>(
  table: WorkTable,
  {
    schema,
    partitions = indexPartitions.dueOfNominations(),
    ...queryOptions
  }: Pick<IndexQuery, "hasAttribute" | "isRechecked" | "limit" | "projection" | "where"> & {
    readonly schema: Schema;
    readonly partitions?: readonly string[];
  },
  position: string,
  limit: number,
  { matches, dueBefore }: OpenNominationFilter = {},
): Promise<Page<z.output<Schema>>> => {
  const id = Id.safeParse(position.split("#")[1]);
  const readsOn = matches !== undefined && queryOptions.limit === undefined;
  const shardPages = await Promise.all(
    partitions.map((partition) =>
      readShard(table, schema, readsOn ? Math.ceil(limit / 2) : 0, {
        index: "byDue",
        partition,
        limit: matches ? Math.max(scanLimit, limit) : Math.ceil(limit / 2),
        ...queryOptions,
        cursor: id.success
          ? encodeCursor({ duePK: partition, dueSK: position, ...keys.nomination(id.data) })
          : undefined,
      }),
    ),
  );
  // Results are complete only up to the earliest position at which a shard has more rows.
  const [end] = shardPages
    .flatMap(({ next }) => (next === undefined ? [] : (getCursorAttribute(next, "dueSK") ?? [])))
    .toSorted();
  const merged = shardPages
    .flatMap(({ items }) => items)
    .filter((nomination) => end === undefined || buildDueSortKey(nomination) <= end)
    .toSorted(compareByDue);
  const matching = matches ? merged.filter(matches) : merged;
  const items = matching.slice(0, limit);
  const last = matching.length > limit ? items.at(-1) : undefined;
  const isPastDueLimit = dueBefore !== undefined && end !== undefined && end >= dueBefore;
  const next = last ? buildDueSortKey(last) : isPastDueLimit ? undefined : end;
  return { items, ...(next !== undefined && { next }) };
};
