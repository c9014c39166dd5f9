import type * as z from "zod";
import { isViewOnly } from "#functions/platform/own-writes.ts";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import { splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Page } from "#functions/ports/paging.ts";
import { PositiveInt } from "#schemas/primitives.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { createBatchReader, createUncachedReader } from "./batch-reader.ts";
import { createBatchWriter } from "./batch-writer.ts";
import { addClaimConditions } from "./indexes/claims.ts";
import { createIndexReader } from "./indexes/index-reader.ts";
import { buildMemberWrites } from "./indexes/tracked-lists.ts";
import { noteCommitted } from "./indexes/written-rows.ts";
import { isStorableKey, truncateIndexKeys } from "./key-limits.ts";
import type { ItemKey } from "./keys.ts";
import { encodeCursor } from "./list-cursor.ts";
import { createTableClient } from "./table-client.ts";
import {
  createQueryRunner,
  readAllPages,
  readPageAndPeek,
  type RowPage,
  type IndexQuery,
  type TableQuery,
} from "./table-query.ts";
import {
  toTransactItem,
  getWriteKey,
  asStandaloneWrite,
  type StandaloneWrite,
  maxTransactionItems,
  mergeUpdates,
  type TableWrite,
} from "./table-writes.ts";
import { failedConditionOnRetry } from "./write-conflicts.ts";

/** A client for the main DynamoDB table, with schema-validated reads and conditional writes. */
export type WorkTable = ReturnType<typeof dynamoWorkTable>;

/** Parse results by row and schema, so that a row from the request cache is not parsed again. */
const parseCache = new WeakMap<object, WeakMap<z.ZodType, object>>();

/** Parses a DynamoDB row with a schema, caching the result per row object. */
export function parseRow<Schema extends z.ZodType>(schema: Schema, row: object): z.output<Schema> {
  const bySchema = parseCache.getOrInsertComputed(row, () => new WeakMap());
  const cached = bySchema.get(schema);
  // @ts-expect-error -- the cache's type does not link each value to its schema.
  if (cached) return cached;
  const parsed = schema.parse(row);
  if (typeof parsed === "object" && parsed !== null) bySchema.set(schema, parsed);
  return parsed;
}

const parsePage =
  <Query extends IndexQuery | TableQuery>(readPage: (query: Query) => Promise<RowPage>) =>
  async <Schema extends z.ZodType>(schema: Schema, query: Query): Promise<Page<z.output<Schema>>> => {
    const { rows, lastKey } = await readPageAndPeek(readPage, query);
    const next = encodeCursor(lastKey);
    return { items: rows.map((row) => parseRow(schema, row)), ...(next !== undefined && { next }) };
  };

/** The result reads all pages of a query, or only one page of up to `limit` items. */
const collectPages =
  <Query>(readPage: (query: Query) => Promise<RowPage>) =>
  async <Schema extends z.ZodType>(schema: Schema, query: Query, limit?: number): Promise<z.output<Schema>[]> => {
    const rows =
      limit === undefined
        ? await readAllPages((cursor) => readPage({ ...query, cursor }))
        : (await readPage({ ...query, limit })).rows;
    return rows.map((row) => parseRow(schema, row));
  };

/** The sort keys of the records whose version also guards the files, events and other rows in their partition. */
const partitionGuards = new Set(["NOMINATION", "LIST", "SUBMISSION", "MEETING", "SIGNED-MINUTES"]);

/** Creates the client for the main DynamoDB table. */
export function dynamoWorkTable(TableName: string) {
  const client = createTableClient();
  const runQuery = createQueryRunner(client, TableName);
  const read = createBatchReader(client, TableName, ({ PK, SK }) => {
    // A list that the request read earlier is older than this version, and so not guarded by it.
    if (partitionGuards.has(SK) && !isViewOnly()) runQuery.forgetPartition(PK);
  });
  const readUncached = createUncachedReader(client, TableName);
  const { queryLagging, queryTracked } = createIndexReader(runQuery, read);

  /** Returns whether the stored item already has all of the write's values. */
  const isApplied = async (write: StandaloneWrite): Promise<boolean> => {
    const { PK, SK } = "put" in write ? write.put : write.at;
    const { Item = {} } = await client.get({ TableName, Key: { PK, SK }, ConsistentRead: true });
    const expected = Object.entries(truncateIndexKeys("put" in write ? write.put : write.set));
    return expected.every(([name, value]) => canonicalJson(Item[name]) === canonicalJson(value));
  };

  const writeSingle = async (write: StandaloneWrite): Promise<void> => {
    const { Put, Update } = toTransactItem(TableName, write);
    try {
      if (Put) await client.put(Put);
      if (Update) await client.update(Update);
    } catch (error) {
      // The SDK retries after a lost response, so the condition may have failed against our own first attempt.
      if (!failedConditionOnRetry(error) || !(await isApplied(write))) throw error;
    }
  };

  const writeTransaction = createBatchWriter(async (writes) => {
    const TransactItems = mergeUpdates(writes).map((write) => toTransactItem(TableName, write));
    await client.transact({ TransactItems });
  });

  const commit = (writes: readonly TableWrite[]): Promise<void> => {
    const standalone = asStandaloneWrite(writes);
    return standalone ? writeSingle(standalone) : writeTransaction(writes);
  };

  return {
    get: async <Schema extends z.ZodType>(schema: Schema, key: ItemKey): Promise<z.output<Schema> | undefined> => {
      const item = await read(key);
      return item && parseRow(schema, item);
    },

    /** Reads the items with these keys, omitting those that do not exist. */
    getMany: async <Schema extends z.ZodType>(schema: Schema, keys: readonly ItemKey[]): Promise<z.output<Schema>[]> =>
      (await Promise.all(keys.map(read))).flatMap((item) => (item ? [parseRow(schema, item)] : [])),

    /** Reads one page of a partition of the table, with strong consistency. */
    query: parsePage<TableQuery>(runQuery),

    /** Counts the items that match a query, and the items scanned. The count of an index may lag. */
    count: async (
      request: IndexQuery | TableQuery,
    ): Promise<{ readonly matched: number; readonly scanned: number }> => {
      let [matched, scanned] = [0, 0];
      let cursor: string | undefined;
      do {
        const page = await runQuery({ ...request, cursor }, "COUNT");
        matched += page.matched;
        scanned += page.scanned;
        cursor = encodeCursor(page.lastKey);
      } while (cursor !== undefined);
      return { matched, scanned };
    },

    /** Counts the matches in an index. Undefined if more than the query's `limit` would have to be scanned. */
    countLagging: async (request: IndexQuery): Promise<number | undefined> => {
      const { matched, lastKey } = await runQuery(request, "COUNT");
      return lastKey ? undefined : matched;
    },

    queryAll: collectPages<TableQuery>(runQuery),

    /**
     * Reads one page of an index. It includes the caller's own writes, but may miss anyone else's latest ones, so no
     * rule may rest on it. A port declares such a result as `Lagging`.
     */
    queryLagging: parsePage(queryLagging),

    queryAllLagging: collectPages(queryLagging),

    /**
     * Reads a whole list of `trackedLists` with strong consistency, in three requests or more. A GET decides nothing,
     * so there it is `queryAllLagging`.
     */
    queryTracked: async <Schema extends z.ZodType>(
      schema: Schema,
      request: Parameters<typeof queryTracked>[0],
    ): Promise<z.output<Schema>[]> => (await queryTracked(request)).map((row) => parseRow(schema, row)),

    /** Increments a counter and returns its value. A retry may skip a value, but none is returned twice. */
    nextNumber: async (Key: ItemKey): Promise<number> => {
      const { Attributes } = await client.update({
        TableName,
        Key,
        UpdateExpression: "ADD #last :one",
        ExpressionAttributeNames: { "#last": "last" },
        ExpressionAttributeValues: { ":one": 1 },
        ReturnValues: "UPDATED_NEW",
      });
      return PositiveInt.parse(Attributes?.["last"]);
    },

    /** Applies the writes atomically. Throws `StaleWrite` if a condition or a claim fails. */
    write: async (writes: readonly TableWrite[]): Promise<void> => {
      if (!writes.map(getWriteKey).every(isStorableKey))
        throw new InvalidInput("An id is empty, or too long to be a key");
      const resolved = await addClaimConditions(readUncached, writes);
      const members = buildMemberWrites(writes);
      const hasRoom = resolved.length + members.length <= maxTransactionItems;
      // A member row whose item never follows is harmless, so those without room go first.
      if (!hasRoom) for (const batch of splitIntoBatches(members, maxTransactionItems)) await commit(batch);
      await commit(hasRoom ? [...resolved, ...members] : resolved);
      noteCommitted(writes);
    },
  };
}
