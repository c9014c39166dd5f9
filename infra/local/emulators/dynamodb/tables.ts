import type { CreateTableInput } from "@aws-sdk/client-dynamodb";
import * as z from "zod";

type DeepReadonly<T> = T extends object ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> } : T;

export type TableDefinition = DeepReadonly<CreateTableInput> & { readonly TableName: string };

type Operate = (operation: string, input: unknown) => Promise<{ status: number; body: string }>;

const Description = z.object({
  Table: z.object({
    GlobalSecondaryIndexes: z.array(z.object({ IndexName: z.string() })).default([]),
  }),
});
const Problem = z.object({ __type: z.string() });

/** Creates a table if it is missing, or adds the indexes that an existing one lacks. */
export async function ensureTable(operate: Operate, table: TableDefinition): Promise<void> {
  const { TableName } = table;
  const described = await operate("DescribeTable", { TableName });
  if (described.status !== 200) {
    const { __type } = Problem.parse(JSON.parse(described.body));
    if (!__type.endsWith("#ResourceNotFoundException")) throw setupError(TableName, described.body);
    const created = await operate("CreateTable", table);
    if (created.status !== 200) throw setupError(TableName, created.body);
    return;
  }
  const { Table } = Description.parse(JSON.parse(described.body));
  const existingIndexes = Table.GlobalSecondaryIndexes.map(({ IndexName }) => IndexName);
  for (const index of table.GlobalSecondaryIndexes ?? []) {
    if (index.IndexName === undefined || existingIndexes.includes(index.IndexName)) continue;
    const added = await operate("UpdateTable", {
      TableName,
      AttributeDefinitions: table.AttributeDefinitions,
      GlobalSecondaryIndexUpdates: [{ Create: index }],
    });
    if (added.status !== 200) throw setupError(TableName, added.body);
  }
}

const setupError = (table: string, responseBody: string) =>
  new Error(`The embedded database did not prepare the table ${table}: ${responseBody}`);
