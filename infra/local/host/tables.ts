import { ballotTable, workTable } from "#schemas/runtime/tables.ts";
import type { Access } from "../access.ts";
import { createAwsRequester } from "../aws-call.ts";
import { ensureTable, type TableDefinition } from "../emulators/dynamodb/tables.ts";
import { localConfig } from "./local-config.ts";

type Keys = { readonly partitionKey: string; readonly sortKey: string };
type TableSchema = Keys & { readonly indexes: readonly (Keys & { readonly name: string })[] };

export const tableDefinitions: {
  readonly work: TableDefinition;
  readonly ballots: TableDefinition;
} = {
  work: toTableDefinition(localConfig.tables.work, workTable),
  ballots: toTableDefinition(localConfig.tables.ballots, ballotTable),
};

function toTableDefinition(TableName: string, { indexes, ...keys }: TableSchema): TableDefinition {
  const attributes = [keys, ...indexes].flatMap((keyNames) => [keyNames.partitionKey, keyNames.sortKey]);
  return {
    TableName,
    BillingMode: "PAY_PER_REQUEST",
    KeySchema: toKeySchema(keys),
    AttributeDefinitions: attributes.map((AttributeName) => ({
      AttributeName,
      AttributeType: "S",
    })),
    ...(indexes.length > 0 && {
      GlobalSecondaryIndexes: indexes.map(({ name, ...indexKeys }) => ({
        IndexName: name,
        KeySchema: toKeySchema(indexKeys),
        Projection: { ProjectionType: "ALL" },
      })),
    }),
  };
}

function toKeySchema({ partitionKey, sortKey }: Keys) {
  return [
    { AttributeName: partitionKey, KeyType: "HASH" as const },
    { AttributeName: sortKey, KeyType: "RANGE" as const },
  ];
}

/** Creates the product's tables in an external DynamoDB if they are missing. */
export async function ensureTables(url: string, access: Access): Promise<void> {
  const operate = createAwsRequester({ url, name: "dynamodb", target: "DynamoDB_20120810" }, access);
  await ensureTable(operate, tableDefinitions.work);
  await ensureTable(operate, tableDefinitions.ballots);
}
