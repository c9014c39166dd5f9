import { ConditionalCheckFailedException } from "@aws-sdk/client-dynamodb";
import type { QueryCommandOutput } from "@aws-sdk/lib-dynamodb";
import type * as z from "zod";
import { maxKeyBytes, workTable, type IndexName } from "../../../schemas/runtime/tables.ts";
import type { Page } from "../../ports/paging.ts";
import { createCachedReader } from "../../platform/request-cache.ts";
import { InvalidInput } from "../../platform/pure/errors.ts";
import { canonicalJson } from "../../../schemas/values/audit-chain.ts";
import { callAws } from "../aws-errors.ts";
import { isStorableKey, truncateIndexKeys, truncateKey } from "./key-limits.ts";
import type { ItemKey } from "./keys.ts";
import { decodeCursor, encodeCursor, isInRange, toKeyRange } from "./list-cursor.ts";
import { createBatchReader } from "./batch-reader.ts";
import { createTableClient } from "./table-client.ts";
import { createBatchWriter } from "./batch-writer.ts";
import {
  toTransactItem,
  getWriteKey,
  asStandaloneWrite,
  type StandaloneWrite,
  mergeUpdates,
  type TableWrite,
} from "./table-writes.ts";

/** A query on one partition of the table or of an index. */
type Query = {
  readonly partition: string;
  readonly index?: IndexName;
  readonly prefix?: string;
  /** Turns `prefix` into a range that ends with the last key that has this prefix. */
  readonly throughPrefix?: string;
  readonly newestFirst?: boolean;
  readonly limit?: number;
  readonly cursor?: string | undefined;
  /** Filter: `name` must contain this text. */
  readonly nameContains?: string | undefined;
  /** Filter: the item must be in force on this day. */
  readonly inForceOn?: string | undefined;
  /** Filter: the item must have this attribute. */
  readonly hasAttribute?: string | undefined;
  /** The attributes to return. Index keys make up half of a stored row. */
  readonly projection?: readonly string[];
};

/** A client for the main DynamoDB table, with schema-validated reads and conditional writes. */
export type WorkTable = ReturnType<typeof dynamoWorkTable>;

/** Parse results by row and schema, so that a row from the request cache is not parsed again. */
const parseCache = new WeakMap<object, WeakMap<z.ZodType, object>>();

/** Parses a DynamoDB row with a schema, caching the result per row object. */
export const parseRow = <Schema extends z.ZodType>(
  schema: Schema,
  row: object,
): z.output<Schema> => {
  const bySchema = parseCache.get(row) ?? new WeakMap<z.ZodType, object>();
  parseCache.set(row, bySchema);
  const cached = bySchema.get(schema);
  // @ts-expect-error -- the cache's type does not link each value to its schema.
  if (cached) return cached;
  const parsed = schema.parse(row);
  if (typeof parsed === "object" && parsed !== null) bySchema.set(schema, parsed);
  return parsed;
};

const tableKeyNames = [workTable.partitionKey, workTable.sortKey];

const getKeySchema = (index: IndexName | undefined) =>
  workTable.indexes.find(({ name }) => name === index) ?? workTable;

/** Creates the client for the main DynamoDB table. */
export const dynamoWorkTable = (TableName: string) => {
  const client = createTableClient();
  const read = createBatchReader(client, TableName);
  const cachedQuery = createCachedReader<QueryCommandOutput>(({ Items }) => Items?.length ?? 1);

  const runQuery = (request: Query, Select?: "COUNT"): Promise<QueryCommandOutput> => {
    const {
      index,
      prefix,
      throughPrefix,
      newestFirst,
      limit,
      cursor,
      projection,
      nameContains,
      hasAttribute,
      inForceOn,
    } = request;
    const partition = truncateKey(request.partition, maxKeyBytes.partition);
    const range = prefix === undefined ? undefined : toKeyRange(prefix, throughPrefix);
    // DynamoDB rejects an empty key, and a range that starts after its end. Neither holds anything.
    if (partition === "" || (range && !isInRange(range.from, range)))
      return Promise.resolve({ $metadata: {} });
    const { partitionKey, sortKey } = getKeySchema(index);
    const start = decodeCursor(cursor, { [partitionKey]: partition }, [sortKey, ...tableKeyNames]);
    // It also rejects a start key outside the range, so such a cursor restarts the list.
    const canResume = !range || isInRange(start?.[sortKey] ?? "", range);
    // A range equals begins_with on DynamoDB. The embedded database answers begins_with by
    // scanning the partition and ignoring case, but a range by its index.
    const bounds = range?.from ? "BETWEEN :s AND :t" : "<= :t";
    const input = {
      TableName,
      IndexName: index,
      Select,
      ConsistentRead: index === undefined,
      KeyConditionExpression: range ? `#p = :p AND #s ${bounds}` : "#p = :p",
      ExpressionAttributeNames: {
        "#p": partitionKey,
        ...(prefix !== undefined && { "#s": sortKey }),
        ...(nameContains !== undefined && { "#n": "name" }),
        ...(hasAttribute !== undefined && { "#h": hasAttribute }),
        ...(inForceOn !== undefined && { "#f": "from", "#u": "until" }),
        ...Object.fromEntries(
          (projection ?? []).map((attribute, position) => [`#o${position}`, attribute]),
        ),
      },
      ExpressionAttributeValues: {
        ":p": partition,
        ...(range && { ":t": range.to, ...(range.from !== "" && { ":s": range.from }) }),
        ...(nameContains !== undefined && { ":n": nameContains }),
        ...(inForceOn !== undefined && { ":d": inForceOn }),
      },
      ProjectionExpression: projection?.map((_, position) => `#o${position}`).join(", "),
      FilterExpression:
        [
          ...(nameContains === undefined ? [] : ["contains(#n, :n)"]),
          ...(hasAttribute === undefined ? [] : ["attribute_exists(#h)"]),
          ...(inForceOn === undefined
            ? []
            : ["#f <= :d AND (attribute_not_exists(#u) OR #u >= :d)"]),
        ].join(" AND ") || undefined,
      ScanIndexForward: newestFirst !== true,
      Limit: limit,
      ExclusiveStartKey: canResume ? start : undefined,
    };
    return callAws(cachedQuery(JSON.stringify(input), () => client.query(input)));
  };

  const query = async <Schema extends z.ZodType>(
    schema: Schema,
    request: Query,
  ): Promise<Page<z.output<Schema>>> => {
    const { Items = [], LastEvaluatedKey } = await runQuery(request);
    const next = encodeCursor(LastEvaluatedKey);
    return {
      items: Items.map((item) => parseRow(schema, item)),
      ...(next !== undefined && { next }),
    };
  };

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
      // The SDK retries after a lost response, so the condition may have failed against our own
      // first attempt.
      const wasRetried =
        error instanceof ConditionalCheckFailedException && (error.$metadata.attempts ?? 1) > 1;
      if (!wasRetried || !(await isApplied(write))) throw error;
    }
  };

  const writeTransaction = createBatchWriter(async (writes) => {
    const TransactItems = mergeUpdates(writes).map((write) => toTransactItem(TableName, write));
    await callAws(client.transact({ TransactItems }));
  });

  return {
    get: async <Schema extends z.ZodType>(
      schema: Schema,
      key: ItemKey,
    ): Promise<z.output<Schema> | undefined> => {
      const item = await read(key);
      return item && parseRow(schema, item);
    },

    /** Reads the items with these keys, omitting those that do not exist. */
    getMany: async <Schema extends z.ZodType>(
      schema: Schema,
      keys: readonly ItemKey[],
    ): Promise<z.output<Schema>[]> =>
      (await Promise.all(keys.map(read))).flatMap((item) => (item ? [parseRow(schema, item)] : [])),

    query,

    /** Counts the items that match a query, and the items scanned. */
    count: async (
      request: Query,
    ): Promise<{ readonly matched: number; readonly scanned: number }> => {
      let [matched, scanned] = [0, 0];
      let cursor: string | undefined;
      do {
        const page = await runQuery({ ...request, cursor }, "COUNT");
        matched += page.Count ?? 0;
        scanned += page.ScannedCount ?? 0;
        cursor = encodeCursor(page.LastEvaluatedKey);
      } while (cursor !== undefined);
      return { matched, scanned };
    },

    /** Reads all pages of a query, or only one page of up to `limit` items. */
    queryAll: async <Schema extends z.ZodType>(
      schema: Schema,
      request: Query,
      limit?: number,
    ): Promise<z.output<Schema>[]> => {
      if (limit !== undefined) return (await query(schema, { ...request, limit })).items;
      const items: z.output<Schema>[] = [];
      let cursor: string | undefined;
      do {
        const page: Page<z.output<Schema>> = await query(schema, { ...request, cursor });
        items.push(...page.items);
        cursor = page.next;
      } while (cursor !== undefined);
      return items;
    },

    /** Applies the writes atomically. Throws `StaleWrite` if a condition fails. */
    write: async (writes: readonly TableWrite[]): Promise<void> => {
      if (!writes.map(getWriteKey).every(isStorableKey))
        throw new InvalidInput("An id is empty, or too long to be a key");
      const standalone = asStandaloneWrite(writes);
      await (standalone ? callAws(writeSingle(standalone)) : writeTransaction(writes));
    },
  };
};
