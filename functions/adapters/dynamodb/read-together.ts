import { setImmediate as soon } from "node:timers/promises";
import { BatchGetCommand, GetCommand, type DynamoDBDocumentClient } from "@aws-sdk/lib-dynamodb";
import { onceAVisit } from "../../platform/once.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { calling } from "../aws-failure.ts";
import { type Key, tellsWho } from "./keys.ts";

type Item = Readonly<Record<string, unknown>>;

/** Reads one item as it stands at this moment. */
export type ReadItem = (key: Key) => Promise<Item | undefined>;

/** What DynamoDB gives at one question. */
const mostAtOnce = 100;

const maxPartitionKeyBytes = 2048;
const maxSortKeyBytes = 1024;

/** DynamoDB rejects the whole request for an empty or oversized key, which a URL can supply. */
const isStorable = ({ PK, SK }: Key): boolean =>
  PK !== "" &&
  SK !== "" &&
  Buffer.byteLength(PK) <= maxPartitionKeyBytes &&
  Buffer.byteLength(SK) <= maxSortKeyBytes;

const nameOf = (key: Readonly<Record<string, unknown>>) => JSON.stringify([key["PK"], key["SK"]]);

/** Reads items of a table: all that are asked for side by side come by one request, each once. */
export const readingTogether = (client: DynamoDBDocumentClient, TableName: string): ReadItem => {
  let asked: Key[] = [];
  let answer: Promise<ReadonlyMap<string, Item>> | undefined;

  const readAsked = async (): Promise<ReadonlyMap<string, Item>> => {
    // Whatever else runs on in this moment may ask for more.
    await soon();
    const keys = [...new Map(asked.map((key) => [nameOf(key), key])).values()];
    asked = [];
    answer = undefined;
    const parts = Array.from({ length: Math.ceil(keys.length / mostAtOnce) }, (_, at) =>
      keys.slice(at * mostAtOnce, (at + 1) * mostAtOnce),
    );
    const found = await fewAtOnce(parts, (part) => itemsOf(client, TableName, part));
    return new Map(found.flat().map((item) => [nameOf(item), item]));
  };

  const once = onceAVisit<Item | undefined>();
  const onceWho = onceAVisit<Item | undefined>(undefined, "who");
  return (key) =>
    (tellsWho(key) ? onceWho : once)(nameOf(key), async () => {
      if (!isStorable(key)) return undefined;
      asked.push(key);
      answer ??= readAsked();
      return (await answer).get(nameOf(key));
    });
};

const itemsOf = async (
  client: DynamoDBDocumentClient,
  TableName: string,
  keys: readonly Key[],
): Promise<Item[]> => {
  const [Key, ...others] = keys;
  if (Key && others.length === 0) {
    const got = await calling(
      client.send(new GetCommand({ TableName, Key, ConsistentRead: true })),
    );
    return got.Item ? [got.Item] : [];
  }
  const found: Item[] = [];
  let waiting: Record<string, unknown>[] = [...keys];
  while (waiting.length > 0) {
    const RequestItems = { [TableName]: { Keys: waiting, ConsistentRead: true } };
    const { Responses, UnprocessedKeys } = await calling(
      client.send(new BatchGetCommand({ RequestItems })),
    );
    found.push(...(Responses?.[TableName] ?? []));
    waiting = UnprocessedKeys?.[TableName]?.Keys ?? [];
  }
  return found;
};
