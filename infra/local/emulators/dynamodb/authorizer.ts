import * as z from "zod";
import type { Grants, TableAction } from "../../../../functions/manifest.ts";
import type { Caller } from "../../access.ts";
import { Refusal } from "../emulator.ts";
import type { ForwardRequest } from "./forward.ts";

const readOperations = /^(Get|Query|Scan|BatchGet|TransactGet|Describe|List)/;

const Body = z.looseObject({});
type Fields = Readonly<Record<string, unknown>>;

/** A DynamoDB response: a result, or an error with its type. */
type DynamodbResponse = { readonly status: number; readonly body: Fields };

/** Sends a DynamoDB operation on behalf of one caller, subject to that caller's grants. */
export type SendDynamodbRequest = (operation: string, input: unknown) => Promise<DynamodbResponse>;

/**
 * Creates per-caller DynamoDB clients that enforce the manifest's grants and deny as AWS would.
 */
export const createAuthorizer =
  (names: TableNames, forward: ForwardRequest) =>
  (caller: Caller): SendDynamodbRequest =>
  async (operation, input) => {
    try {
      assertAuthorized(caller, names, operation, input);
      const pending = forward(operation, JSON.stringify(input), readOperations.test(operation));
      const { status, body } = await pending.catch(throwUnavailable);
      return { status, body: Body.parse(JSON.parse(body)) };
    } catch (error) {
      if (error instanceof Refusal) return toDynamodbError(error);
      throw error;
    }
  };

const assertAuthorized = (
  { name, grants }: Caller,
  names: TableNames,
  operation: string,
  input: unknown,
) => {
  if (grants === "everything") return;
  const missing = missingPermission(grants, names, operation, input);
  if (missing === undefined) return;
  throw new Refusal("AccessDeniedException", `${name} is not authorized to perform: ${missing}`);
};

const throwUnavailable = () => {
  // As on AWS, the outcome of a write is now unknown; the SDK retries.
  throw new Refusal("InternalServerError", "The database is starting again.", 500);
};

/** Converts a `Refusal` to a DynamoDB error response. */
export const toDynamodbError = ({ name, message, status }: Refusal): DynamodbResponse => ({
  // DynamoDB rejects unknown callers with 400, where other services use 403.
  status: status === 403 ? 400 : status,
  body: { __type: `com.amazon.coral.service#${name}`, message },
});

type TableNames = { readonly work: string; readonly ballots: string };

type Permission = { readonly table: string; readonly action: TableAction };

/**
 * Returns the permission that a caller lacks for an operation, in AWS's wording, or undefined if it
 * is allowed.
 */
const missingPermission = (
  grants: Grants,
  names: TableNames,
  operation: string,
  input: unknown,
): string | undefined => {
  const required = requiredPermissions(operation, input);
  if (required.length === 0) return `dynamodb:${operation}`;
  const allowed = new Map([
    [names.work, grants.table ?? []],
    [names.ballots, grants.ballots ?? []],
  ]);
  const missing = required.find(({ table, action }) => !allowed.get(table)?.includes(action));
  return missing && `dynamodb:${missing.action} on table ${missing.table}`;
};

const TableInput = z.object({ TableName: z.string() });
const Batch = z.object({ RequestItems: z.record(z.string(), z.unknown()) });
const Writes = z.array(z.record(z.string(), z.unknown()));
const Transaction = z.object({ TransactItems: z.array(z.record(z.string(), TableInput)) });

const singleTableActions = [
  "GetItem",
  "Query",
  "Scan",
  "PutItem",
  "UpdateItem",
  "DeleteItem",
] as const;
const actionOfItem = new Map<string, TableAction>([
  ["Get", "GetItem"],
  ["Put", "PutItem"],
  ["Update", "UpdateItem"],
  ["Delete", "DeleteItem"],
  ["ConditionCheck", "ConditionCheckItem"],
  ["PutRequest", "PutItem"],
  ["DeleteRequest", "DeleteItem"],
]);

/** An empty result means that no grant covers the operation, so only the operator may call it. */
const requiredPermissions = (operation: string, input: unknown): readonly Permission[] => {
  const single = singleTableActions.find((action) => action === operation);
  if (single) {
    const { success, data } = TableInput.safeParse(input);
    return success ? [{ table: data.TableName, action: single }] : [];
  }
  switch (operation) {
    case "BatchGetItem":
      return batchTables(input).map(([table]) => ({ table, action: "BatchGetItem" }));
    case "BatchWriteItem":
      return batchTables(input).flatMap(([table, writes]) =>
        (Writes.safeParse(writes).data ?? []).flatMap((write) =>
          Object.keys(write).flatMap((kind) => itemPermission(kind, table)),
        ),
      );
    case "TransactGetItems":
    case "TransactWriteItems":
      return (Transaction.safeParse(input).data?.TransactItems ?? []).flatMap((item) =>
        Object.entries(item).flatMap(([kind, { TableName }]) => itemPermission(kind, TableName)),
      );
    default:
      return [];
  }
};

const batchTables = (input: unknown) =>
  Object.entries(Batch.safeParse(input).data?.RequestItems ?? {});

const itemPermission = (kind: string, table: string): Permission[] => {
  const action = actionOfItem.get(kind);
  return action ? [{ table, action }] : [];
};
