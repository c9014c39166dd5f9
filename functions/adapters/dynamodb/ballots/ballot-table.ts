import type * as z from "zod";
import type { Id } from "#schemas/primitives.ts";
import { createBatchReader, type ReadItem } from "../batch-reader.ts";
import type { ItemKey } from "../keys.ts";
import { createTableClient, type TableClient } from "../table-client.ts";

export const boxKeyPrefixes = {
  marker: "VOTER#",
  ballot: "BALLOT#",
  mandate: "MANDATE#",
  deputy: "DEPUTY#",
  succession: "SUCCESSION#",
  opinion: "OPINION#",
} as const;

/** The key of the only item outside a ballot box. */
export const lastCheckKey: ItemKey = { PK: "OPERATION", SK: "LAST-CHECK" };

/** Builds the keys of one ballot box's items. All ballot table keys are defined here. */
export function boxKeys(sessionId: Id, round: number) {
  const PK = `BOX#${sessionId}#${round}`;
  return {
    partition: PK,
    box: { PK, SK: "BOX" } satisfies ItemKey,
    marker: (personId: string): ItemKey => ({ PK, SK: `${boxKeyPrefixes.marker}${personId}` }),
    /** A mandate has two items: one keyed by the member and one keyed by the deputy. */
    mandate: (memberId: string): ItemKey => ({ PK, SK: `${boxKeyPrefixes.mandate}${memberId}` }),
    deputy: (deputyId: string): ItemKey => ({ PK, SK: `${boxKeyPrefixes.deputy}${deputyId}` }),
    /** Records that a member's seat has passed to a successor. */
    succession: (memberId: string): ItemKey => ({
      PK,
      SK: `${boxKeyPrefixes.succession}${memberId}`,
    }),
    /** A written opinion entered for a member. Does not reveal whether the member has voted. */
    opinion: (personId: string): ItemKey => ({ PK, SK: `${boxKeyPrefixes.opinion}${personId}` }),
    ballot: (id: string): ItemKey => ({ PK, SK: `${boxKeyPrefixes.ballot}${id}` }),
  };
}

/** The client, table name and batching item reader for the ballot table. */
export type BallotTable = {
  readonly client: TableClient;
  readonly TableName: string;
  readonly read: ReadItem;
};

/** Stores that are given the same table read their items in one batch. */
export function openBallotTable(TableName: string): BallotTable {
  const client = createTableClient();
  return { client, TableName, read: createBatchReader(client, TableName) };
}

/** Reads and parses one item of the ballot table, with strong consistency. */
export async function getBoxItem<Schema extends z.ZodType>(
  { read }: Pick<BallotTable, "read">,
  schema: Schema,
  key: ItemKey,
): Promise<z.output<Schema> | undefined> {
  const item = await read(key);
  return item && schema.parse(item);
}

/** Reads and parses all items of a ballot box that have the given sort key prefix, in key order. */
export async function queryBoxItems<Schema extends z.ZodType>(
  { client, TableName }: BallotTable,
  schema: Schema,
  partition: string,
  prefix: string,
): Promise<z.output<Schema>[]> {
  const items: z.output<Schema>[] = [];
  let ExclusiveStartKey: Record<string, unknown> | undefined;
  do {
    const { Items = [], LastEvaluatedKey } = await client.query({
      TableName,
      ConsistentRead: true,
      KeyConditionExpression: "PK = :p AND begins_with(SK, :s)",
      ExpressionAttributeValues: { ":p": partition, ":s": prefix },
      ExclusiveStartKey,
    });
    items.push(...Items.map((item) => schema.parse(item)));
    ExclusiveStartKey = LastEvaluatedKey;
  } while (ExclusiveStartKey);
  return items;
}
