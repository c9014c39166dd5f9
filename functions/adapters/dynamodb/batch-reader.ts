import { setImmediate } from "node:timers/promises";
import { BatchGetCommand, GetCommand, type DynamoDBDocumentClient } from "@aws-sdk/lib-dynamodb";
import { createCachedReader } from "../../platform/request-cache.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { callAws } from "../aws-errors.ts";
import { type ItemKey, isRegistryKey } from "./keys.ts";

type Item = Readonly<Record<string, unknown>>;

/** Reads one DynamoDB item with strong consistency. */
export type ReadItem = (key: ItemKey) => Promise<Item | undefined>;

/** DynamoDB's limit on keys per BatchGetItem request. */
const maxBatchKeys = 100;

const maxPartitionKeyBytes = 2048;
const maxSortKeyBytes = 1024;

/** DynamoDB rejects the whole request for an empty or oversized key, which a URL can supply. */
const isStorable = ({ PK, SK }: ItemKey): boolean =>
  PK !== "" &&
  SK !== "" &&
  Buffer.byteLength(PK) <= maxPartitionKeyBytes &&
  Buffer.byteLength(SK) <= maxSortKeyBytes;

const toCacheKey = (key: Readonly<Record<string, unknown>>) =>
  JSON.stringify([key["PK"], key["SK"]]);

/**
 * Creates an item reader that deduplicates concurrent reads, batches them into one DynamoDB
 * request, and caches the results for the current request.
 */
export const createBatchReader = (client: DynamoDBDocumentClient, TableName: string): ReadItem => {
  let pendingKeys: ItemKey[] = [];
  let pendingBatch: Promise<ReadonlyMap<string, Item>> | undefined;

  const flush = async (): Promise<ReadonlyMap<string, Item>> => {
    // Yield, so that concurrent callers can add their keys to this batch.
    await setImmediate();
    const keys = [...new Map(pendingKeys.map((key) => [toCacheKey(key), key])).values()];
    pendingKeys = [];
    pendingBatch = undefined;
    const batches = Array.from({ length: Math.ceil(keys.length / maxBatchKeys) }, (_, index) =>
      keys.slice(index * maxBatchKeys, (index + 1) * maxBatchKeys),
    );
    const items = await mapInBatches(batches, (batch) => fetchItems(client, TableName, batch));
    return new Map(items.flat().map((item) => [toCacheKey(item), item]));
  };

  const cached = createCachedReader<Item | undefined>();
  const cachedRegistry = createCachedReader<Item | undefined>(undefined, "who");
  return (key) =>
    (isRegistryKey(key) ? cachedRegistry : cached)(toCacheKey(key), async () => {
      if (!isStorable(key)) return undefined;
      pendingKeys.push(key);
      pendingBatch ??= flush();
      return (await pendingBatch).get(toCacheKey(key));
    });
};

const fetchItems = async (
  client: DynamoDBDocumentClient,
  TableName: string,
  keys: readonly ItemKey[],
): Promise<Item[]> => {
  const [Key, ...others] = keys;
  if (Key && others.length === 0) {
    const response = await callAws(
      client.send(new GetCommand({ TableName, Key, ConsistentRead: true })),
    );
    return response.Item ? [response.Item] : [];
  }
  const items: Item[] = [];
  let unprocessedKeys: Record<string, unknown>[] = [...keys];
  while (unprocessedKeys.length > 0) {
    const RequestItems = { [TableName]: { Keys: unprocessedKeys, ConsistentRead: true } };
    const { Responses, UnprocessedKeys } = await callAws(
      client.send(new BatchGetCommand({ RequestItems })),
    );
    items.push(...(Responses?.[TableName] ?? []));
    unprocessedKeys = UnprocessedKeys?.[TableName]?.Keys ?? [];
  }
  return items;
};
