import { ConditionalCheckFailedException, DynamoDBClient } from "@aws-sdk/client-dynamodb";
import {
  DynamoDBDocumentClient,
  GetCommand,
  PutCommand,
  QueryCommand,
  TransactWriteCommand,
  type QueryCommandOutput,
  UpdateCommand,
} from "@aws-sdk/lib-dynamodb";
import type * as z from "zod";
import { workTable, type IndexName } from "../../../schemas/tables.ts";
import type { Page } from "../../ports/paging.ts";
import { lookAnew, onceAVisit } from "../../platform/once.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { calling } from "../aws-failure.ts";
import { patiently } from "./ballots/ballot-transaction.ts";
import { type Key, tellsWho } from "./keys.ts";
import { readCursor, writeCursor } from "./list-cursor.ts";
import { readingTogether } from "./read-together.ts";
import {
  itemOf,
  placeOf,
  single,
  type Single,
  withSetsJoined,
  type Write,
} from "./table-writes.ts";

/** Which items of a list, in which order. */
type Query = {
  readonly partition: string;
  readonly index?: IndexName;
  readonly prefix?: string;
  /** Another beginning further on: all that lies from the first to the last of this one, too. */
  readonly through?: string;
  readonly newestFirst?: boolean;
  readonly limit?: number;
  readonly cursor?: string | undefined;
  /** Only those whose `name` has this in it; the others are passed over where they lie. */
  readonly named?: string | undefined;
  /** Only what is in force on this day. */
  readonly inForceOn?: string | undefined;
  /** Only those that have this attribute; the others are passed over, too. */
  readonly having?: string | undefined;
  /** Nothing but these attributes: half of what is stored of a row are its places in lists. */
  readonly only?: readonly string[];
};

/** The work table, typed by schemas: what is read is parsed, what is written is conditional. */
export type WorkTable = ReturnType<typeof dynamoWorkTable>;

/** What each schema made of rows: a visit that remembers a row need not look through it again. */
const looked = new WeakMap<object, WeakMap<z.ZodType, object>>();

/** A row as a schema has it. */
export const rowAs = <Schema extends z.ZodType>(schema: Schema, row: object): z.output<Schema> => {
  const known = looked.get(row) ?? new WeakMap<z.ZodType, object>();
  looked.set(row, known);
  const before = known.get(schema);
  // @ts-expect-error -- the map forgets which schema has made which of them.
  if (before) return before;
  const made = schema.parse(row);
  if (typeof made === "object" && made !== null) known.set(schema, made);
  return made;
};

const ownKeys = [workTable.partitionKey, workTable.sortKey];

/** Sorts behind all that a key goes on with. */
const lastLetter = "\u{10FFFF}";

const indexKeys = (index: IndexName | undefined) =>
  workTable.indexes.find(({ name }) => name === index) ?? workTable;

/** Opens the work table; the client has no endpoint, the host sets it. */
export const dynamoWorkTable = (TableName: string) => {
  const client = DynamoDBDocumentClient.from(new DynamoDBClient({}), {
    marshallOptions: { removeUndefinedValues: true },
  });
  const read = readingTogether(client, TableName);
  const once = onceAVisit<QueryCommandOutput>(({ Items }) => Items?.length ?? 1);

  const answerTo = (asked: Query, Select?: "COUNT"): Promise<QueryCommandOutput> => {
    const {
      partition,
      index,
      prefix,
      through,
      newestFirst,
      limit,
      cursor,
      only,
      named,
      having,
      inForceOn,
    } = asked;
    // DynamoDB rejects a range that starts after its end; such a range holds nothing.
    if (prefix !== undefined && through !== undefined && prefix > `${through}${lastLetter}`)
      return Promise.resolve({ $metadata: {} });
    const { partitionKey, sortKey } = indexKeys(index);
    const start = readCursor(cursor, { [partitionKey]: partition }, [sortKey, ...ownKeys]);
    const input = {
      TableName,
      IndexName: index,
      Select,
      ConsistentRead: index === undefined,
      // A range equals begins_with on DynamoDB. The embedded database answers begins_with by
      // scanning the partition and ignoring case, but a range by its index.
      KeyConditionExpression: prefix === undefined ? "#p = :p" : "#p = :p AND #s BETWEEN :s AND :t",
      ExpressionAttributeNames: {
        "#p": partitionKey,
        ...(prefix !== undefined && { "#s": sortKey }),
        ...(named !== undefined && { "#n": "name" }),
        ...(having !== undefined && { "#h": having }),
        ...(inForceOn !== undefined && { "#f": "from", "#u": "until" }),
        ...Object.fromEntries((only ?? []).map((attribute, at) => [`#o${at}`, attribute])),
      },
      ExpressionAttributeValues: {
        ":p": partition,
        ...(prefix !== undefined && {
          ":s": prefix,
          ":t": `${through ?? prefix}${lastLetter}`,
        }),
        ...(named !== undefined && { ":n": named }),
        ...(inForceOn !== undefined && { ":d": inForceOn }),
      },
      ProjectionExpression: only?.map((_, at) => `#o${at}`).join(", "),
      FilterExpression:
        [
          ...(named === undefined ? [] : ["contains(#n, :n)"]),
          ...(having === undefined ? [] : ["attribute_exists(#h)"]),
          ...(inForceOn === undefined
            ? []
            : ["#f <= :d AND (attribute_not_exists(#u) OR #u >= :d)"]),
        ].join(" AND ") || undefined,
      ScanIndexForward: newestFirst !== true,
      Limit: limit,
      ExclusiveStartKey: start,
    };
    return calling(once(JSON.stringify(input), () => client.send(new QueryCommand(input))));
  };

  const query = async <Schema extends z.ZodType>(
    schema: Schema,
    asked: Query,
  ): Promise<Page<z.output<Schema>>> => {
    const { Items = [], LastEvaluatedKey } = await answerTo(asked);
    const next = writeCursor(LastEvaluatedKey);
    return { items: Items.map((item) => rowAs(schema, item)), ...(next !== undefined && { next }) };
  };

  /** Whether all that a write says stands there. */
  const stands = async (write: Single): Promise<boolean> => {
    const { PK, SK } = "put" in write ? write.put : write.at;
    const asked = new GetCommand({ TableName, Key: { PK, SK }, ConsistentRead: true });
    const { Item = {} } = await client.send(asked);
    const said = Object.entries("put" in write ? write.put : write.set);
    return said.every(([name, value]) => canonical(Item[name]) === canonical(value));
  };

  const writeSingle = async (write: Single): Promise<void> => {
    const { Put, Update } = itemOf(TableName, write);
    try {
      if (Put) await client.send(new PutCommand(Put));
      if (Update) await client.send(new UpdateCommand(Update));
    } catch (error) {
      // The client asks again when an answer was lost: then the write itself stands in its own way.
      const again =
        error instanceof ConditionalCheckFailedException && (error.$metadata.attempts ?? 1) > 1;
      if (!again || !(await stands(write))) throw error;
    }
  };

  const writeTogether = async (writes: readonly Write[]): Promise<void> => {
    const TransactItems = withSetsJoined(writes).map((write) => itemOf(TableName, write));
    // What is added up together may be in each other's way.
    await patiently(() => client.send(new TransactWriteCommand({ TransactItems })));
  };

  return {
    get: async <Schema extends z.ZodType>(
      schema: Schema,
      key: Key,
    ): Promise<z.output<Schema> | undefined> => {
      const item = await read(key);
      return item && rowAs(schema, item);
    },

    /** Items of these keys, without those that are not there. */
    getMany: async <Schema extends z.ZodType>(
      schema: Schema,
      keys: readonly Key[],
    ): Promise<z.output<Schema>[]> =>
      (await Promise.all(keys.map(read))).flatMap((item) => (item ? [rowAs(schema, item)] : [])),

    query,

    /** How many items of a list fit, and how many were looked at for that. */
    count: async (asked: Query): Promise<{ readonly fitting: number; readonly looked: number }> => {
      let [fitting, looked] = [0, 0];
      let cursor: string | undefined;
      do {
        const part = await answerTo({ ...asked, cursor }, "COUNT");
        fitting += part.Count ?? 0;
        looked += part.ScannedCount ?? 0;
        cursor = writeCursor(part.LastEvaluatedKey);
      } while (cursor !== undefined);
      return { fitting, looked };
    },

    /** A whole list, page by page, or its first `most`. */
    all: async <Schema extends z.ZodType>(
      schema: Schema,
      asked: Query,
      most?: number,
    ): Promise<z.output<Schema>[]> => {
      if (most !== undefined) return (await query(schema, { ...asked, limit: most })).items;
      const items: z.output<Schema>[] = [];
      let cursor: string | undefined;
      do {
        const part: Page<z.output<Schema>> = await query(schema, { ...asked, cursor });
        items.push(...part.items);
        cursor = part.next;
      } while (cursor !== undefined);
      return items;
    },

    /** All of these writes or none; throws `StaleWrite` when a condition does not hold. */
    write: async (writes: readonly Write[]): Promise<void> => {
      const alone = single(writes);
      try {
        await calling(alone ? writeSingle(alone) : writeTogether(writes));
      } catch (error) {
        lookAnew();
        throw error;
      }
      lookAnew(writes.some((write) => tellsWho(placeOf(write))));
    },
  };
};
