import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import {
  BatchGetCommand,
  type BatchGetCommandInput,
  DynamoDBDocumentClient,
  GetCommand,
  type GetCommandInput,
  PutCommand,
  type PutCommandInput,
  QueryCommand,
  type QueryCommandInput,
  ScanCommand,
  type ScanCommandInput,
  TransactWriteCommand,
  type TransactWriteCommandInput,
  UpdateCommand,
  type UpdateCommandInput,
} from "@aws-sdk/lib-dynamodb";
import { invalidateRequestCache } from "#functions/platform/request-cache.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { callAws, mapAwsError } from "../aws-errors.ts";
import { isRegistryKey } from "./keys.ts";
import { retryConflicts } from "./write-conflicts.ts";

type Attributes = Readonly<Record<string, unknown>> | undefined;

export type TableClient = ReturnType<typeof createTableClient>;

/**
 * The only way to DynamoDB, for both tables. It hides the SDK's `send`, so that no write can leave the request cache
 * stale or fail on a passing conflict, and every error is mapped by `mapAwsError`. A mapped error keeps the SDK's as
 * its `cause`. The endpoint comes from the environment.
 */
export function createTableClient(timeoutMs?: number) {
  const client = DynamoDBDocumentClient.from(new DynamoDBClient(clientOptions(timeoutMs)), {
    marshallOptions: { removeUndefinedValues: true },
  });
  return {
    get: (input: GetCommandInput) => callAws(client.send(new GetCommand(input))),
    batchGet: (input: BatchGetCommandInput) => callAws(client.send(new BatchGetCommand(input))),
    query: (input: QueryCommandInput) => callAws(client.send(new QueryCommand(input))),
    scan: (input: ScanCommandInput & { readonly Limit: number }) => callAws(client.send(new ScanCommand(input))),
    put: (input: PutCommandInput) => write([input.Item], () => client.send(new PutCommand(input))),
    update: (input: UpdateCommandInput) => write([input.Key], () => client.send(new UpdateCommand(input))),
    transact: (input: TransactWriteCommandInput) =>
      write(listWrittenItems(input), () => client.send(new TransactWriteCommand(input))),
  };
}

const listWrittenItems = ({ TransactItems = [] }: TransactWriteCommandInput): Attributes[] =>
  TransactItems.map(({ Put, Update, Delete }) => Put?.Item ?? Update?.Key ?? Delete?.Key);

async function write<Result>(items: readonly Attributes[], send: () => Promise<Result>): Promise<Result> {
  try {
    const result = await retryConflicts(send);
    invalidateRequestCache(items.some((item) => isRegistryKey({ SK: String(item?.["SK"]) })));
    return result;
  } catch (error) {
    // A failed condition means that someone else wrote, so any cached row may be old.
    invalidateRequestCache();
    throw mapAwsError(error);
  }
}
