import * as z from "zod";
import type { NominationStore } from "#functions/ports/nominations/nominations.ts";
import type { Page } from "#functions/ports/paging.ts";
import { listedNominationAttributes, ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import { Id } from "#schemas/primitives.ts";
import type { OpenScope } from "#schemas/rules/provincial.rules.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import { getCursorAttribute, encodeCursor } from "../list-cursor.ts";
import type { IndexQuery } from "../table-query.ts";
import type { WorkTable } from "../work-table.ts";

const pageSize = 50;
const sweepBatchSize = 200;

const provincialPartition = indexPartitions.dueOf("PROVINCIAL-NOMINATIONS");

const partitionsByScope: Record<OpenScope, readonly string[]> = {
  national: indexPartitions.dueOfNominations(),
  provincial: [provincialPartition],
  all: [...indexPartitions.dueOfNominations(), provincialPartition],
};

/** The position at which the sweep resumes; empty for the start of the list. */
const SweepPositionRow = z.object({ place: z.string() });

export const buildDueSortKey = ({ due = "9999", id }: Pick<Nomination, "due" | "id">) => `${due}#${id}`;

const compareByDue = (nomination: ListedNomination, other: ListedNomination) =>
  buildDueSortKey(nomination) < buildDueSortKey(other) ? -1 : 1;

/** Creates the nomination store's methods that list open nominations by due date, for pages and for the sweep. */
export const createOpenNominationMethods = (table: WorkTable): Pick<NominationStore, "listOpen" | "sweep"> => ({
  listOpen: (cursor = "", limit = pageSize, scope = "national") =>
    listOpenAfter(
      table,
      { schema: ListedNomination, partitions: partitionsByScope[scope], projection: listedNominationAttributes() },
      cursor,
      limit,
    ),
  sweep: async (processBatch) => {
    let { place: position } = (await table.get(SweepPositionRow, keys.sweepPosition())) ?? {
      place: "",
    };
    for (;;) {
      const part = await listOpenAfter(
        table,
        { schema: Nomination, partitions: partitionsByScope.all, isRechecked: true },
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

/** Lists the open nominations after a position in due date order, merging the shards. */
async function listOpenAfter<Schema extends z.ZodType<ListedNomination>>(
  table: WorkTable,
  {
    schema,
    partitions,
    ...queryOptions
  }: Pick<IndexQuery, "isRechecked" | "projection"> & {
    readonly schema: Schema;
    readonly partitions: readonly string[];
  },
  position: string,
  limit: number,
): Promise<Page<z.output<Schema>>> {
  const id = Id.safeParse(position.split("#")[1]);
  const shardPages = await Promise.all(
    partitions.map((partition) =>
      table.queryLagging(schema, {
        index: "byDue",
        partition,
        limit: partitions.length === 1 ? limit : Math.ceil(limit / 2),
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

  const items = merged.slice(0, limit);
  const last = merged.length > limit ? items.at(-1) : undefined;
  const next = last ? buildDueSortKey(last) : end;
  return { items, ...(next !== undefined && { next }) };
}
