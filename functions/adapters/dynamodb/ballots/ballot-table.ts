import { paginateQuery, type DynamoDBDocumentClient } from "@aws-sdk/lib-dynamodb";
import type * as z from "zod";
import type { Id } from "../../../../schemas/primitives.ts";
import type { Key } from "../keys.ts";
import { readingTogether, type ReadItem } from "../read-together.ts";

/** What begins the sort keys of a box's parts. */
export const prefixes = {
  marker: "VOTER#",
  ballot: "BALLOT#",
  mandate: "MANDATE#",
  deputy: "DEPUTY#",
  succession: "SUCCESSION#",
  opinion: "OPINION#",
} as const;

/** The only place that spells the keys of the ballot table. */
export const boxKeys = (sessionId: Id, round: number) => {
  const PK = `BOX#${sessionId}#${round}`;
  return {
    partition: PK,
    box: { PK, SK: "BOX" } satisfies Key,
    marker: (personId: string): Key => ({ PK, SK: `${prefixes.marker}${personId}` }),
    /** What a member who named a deputy has, and that a deputy is a member's: one item each. */
    mandate: (memberId: string): Key => ({ PK, SK: `${prefixes.mandate}${memberId}` }),
    deputy: (deputyId: string): Key => ({ PK, SK: `${prefixes.deputy}${deputyId}` }),
    /** That a member votes no more, and who does instead. */
    succession: (memberId: string): Key => ({ PK, SK: `${prefixes.succession}${memberId}` }),
    /** A paper that was typed in for a member; says nothing of whether the member has voted. */
    opinion: (personId: string): Key => ({ PK, SK: `${prefixes.opinion}${personId}` }),
    ballot: (id: string): Key => ({ PK, SK: `${prefixes.ballot}${id}` }),
  };
};

/** The ballot table, as whoever reads it reaches it. */
export type BallotTable = {
  readonly client: DynamoDBDocumentClient;
  readonly TableName: string;
  readonly read: ReadItem;
};

/** Opens the ballot table for reading. */
export const openBallotTable = (
  client: DynamoDBDocumentClient,
  TableName: string,
): BallotTable => ({
  client,
  TableName,
  read: readingTogether(client, TableName),
});

/** One item of the ballot table as it stands at this moment. */
export const itemIn = async <Schema extends z.ZodType>(
  { read }: Pick<BallotTable, "read">,
  schema: Schema,
  key: Key,
): Promise<z.output<Schema> | undefined> => {
  const item = await read(key);
  return item && schema.parse(item);
};

/** The parts of a box whose sort keys begin alike, by their keys. */
export const partsIn = async <Schema extends z.ZodType>(
  { client, TableName }: BallotTable,
  schema: Schema,
  partition: string,
  prefix: string,
): Promise<z.output<Schema>[]> => {
  const found: z.output<Schema>[] = [];
  const pages = paginateQuery(
    { client },
    {
      TableName,
      ConsistentRead: true,
      KeyConditionExpression: "PK = :p AND begins_with(SK, :s)",
      ExpressionAttributeValues: { ":p": partition, ":s": prefix },
    },
  );
  for await (const { Items = [] } of pages) found.push(...Items.map((item) => schema.parse(item)));
  return found;
};
