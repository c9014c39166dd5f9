import type { Grants, TableAction } from "#functions/manifest.ts";
import type { Caller } from "../../access.ts";
import { isRecord } from "../../is-record.ts";
import { ServiceError } from "../emulator.ts";
import type { ForwardRequest } from "./forward.ts";
import { assertWithinLimits } from "./request-limits.ts";

const readOperations = /^(Get|Query|Scan|BatchGet|TransactGet|Describe|List)/;

type Fields = Readonly<Record<string, unknown>>;

/** A DynamoDB response: a result, or an error with its type. */
type DynamodbResponse = { readonly status: number; readonly body: Fields };

/** Sends a DynamoDB operation on behalf of one caller, subject to that caller's grants. */
export type SendDynamodbRequest = (operation: string, input: unknown) => Promise<DynamodbResponse>;

/** Creates per-caller DynamoDB clients that enforce the manifest's grants and deny as AWS would. */
export const createAuthorizer =
  (names: TableNames, forward: ForwardRequest) =>
  (caller: Caller): SendDynamodbRequest =>
  async (operation, input) => {
    try {
      assertAuthorized(caller, names, operation, input);
      assertWithinLimits(operation, input);

      const pending = forward(operation, JSON.stringify(input), readOperations.test(operation));
      const { status, body } = await pending.catch(throwUnavailable);
      return { status, body: fieldsOf(JSON.parse(body)) };
    } catch (error) {
      if (error instanceof ServiceError) return toDynamodbError(error);
      throw error;
    }
  };

function assertAuthorized({ name, grants }: Caller, names: TableNames, operation: string, input: unknown) {
  if (grants === "everything") return;
  const missing = missingPermission(grants, names, operation, input);
  if (missing === undefined) return;
  throw new ServiceError("AccessDeniedException", `${name} is not authorized to perform: ${missing}`);
}

function throwUnavailable(): never {
  // As on AWS, the outcome of a write is now unknown; the SDK retries.
  throw new ServiceError("InternalServerError", "The database is starting again.", 500);
}

export const toDynamodbError = ({ name, message, status }: ServiceError): DynamodbResponse => ({
  // DynamoDB rejects unknown callers with 400, where other services use 403.
  status: status === 403 ? 400 : status,
  body: { __type: `com.amazon.coral.service#${name}`, message },
});

type TableNames = { readonly work: string; readonly ballots: string };

/** `table` is whatever the request names. A malformed name matches no grant. */
type Permission = { readonly table: unknown; readonly action: TableAction };

/** Returns the permission that a caller lacks for an operation, in AWS's wording, or undefined if it is allowed. */
function missingPermission(grants: Grants, names: TableNames, operation: string, input: unknown): string | undefined {
  const required = requiredPermissions(operation, input);
  if (required.length === 0) return `dynamodb:${operation}`;

  const missing = required.find(({ table, action }) => !listGrantedActions(grants, names, table).includes(action));
  return missing && `dynamodb:${missing.action} on table ${String(missing.table)}`;
}

function listGrantedActions(grants: Grants, names: TableNames, table: unknown): readonly TableAction[] {
  if (table === names.work) return grants.table ?? [];
  if (table === names.ballots) return grants.ballots ?? [];
  return [];
}

const fieldsOf = (value: unknown): Fields => (isRecord(value) ? value : {});
const elementsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const singleTableActions = ["GetItem", "Query", "Scan", "PutItem", "UpdateItem", "DeleteItem"] as const;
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
function requiredPermissions(operation: string, input: unknown): readonly Permission[] {
  const { TableName, RequestItems, TransactItems } = fieldsOf(input);
  const single = singleTableActions.find((action) => action === operation);
  if (single) return TableName === undefined ? [] : [{ table: TableName, action: single }];

  switch (operation) {
    case "BatchGetItem":
      return Object.keys(fieldsOf(RequestItems)).map((table) => ({ table, action: operation }));
    case "BatchWriteItem":
      return Object.entries(fieldsOf(RequestItems)).flatMap(([table, writes]) =>
        elementsOf(writes).flatMap((write) =>
          Object.keys(fieldsOf(write)).flatMap((kind) => itemPermission(kind, table)),
        ),
      );
    case "TransactGetItems":
    case "TransactWriteItems":
      return elementsOf(TransactItems).flatMap((item) =>
        Object.entries(fieldsOf(item)).flatMap(([kind, request]) =>
          itemPermission(kind, fieldsOf(request)["TableName"]),
        ),
      );
    default:
      return [];
  }
}

function itemPermission(kind: string, table: unknown): Permission[] {
  const action = actionOfItem.get(kind);
  return action ? [{ table, action }] : [];
}
