import * as z from "zod";
import type { Grants, TableAction } from "../../../../functions/manifest.ts";
import type { Caller } from "../../access.ts";
import { Refusal } from "../emulator.ts";
import type { Forward } from "./forward.ts";

const reads = /^(Get|Query|Scan|BatchGet|TransactGet|Describe|List)/;

const Body = z.looseObject({});
type Fields = Readonly<Record<string, unknown>>;

/** What the database says: an answer, or an error with its type. */
type Said = { readonly status: number; readonly body: Fields };

/** Asks the database as somebody, who may do so much and no more. */
export type AskDatabase = (operation: string, input: unknown) => Promise<Said>;

/** Asks the database for a caller if that one may, and answers what AWS would if not. */
export const gate =
  (names: TableNames, forward: Forward) =>
  (caller: Caller): AskDatabase =>
  async (operation, input) => {
    try {
      refuseUnlessGranted(caller, names, operation, input);
      const asked = forward(operation, JSON.stringify(input), reads.test(operation));
      const { status, body } = await asked.catch(unavailable);
      return { status, body: Body.parse(JSON.parse(body)) };
    } catch (error) {
      if (error instanceof Refusal) return refused(error);
      throw error;
    }
  };

const refuseUnlessGranted = (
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

const unavailable = () => {
  // Whether a write was done is not known now, as with AWS: the SDK asks again.
  throw new Refusal("InternalServerError", "The database is starting again.", 500);
};

/** An error as the database would say it. */
export const refused = ({ name, message, status }: Refusal): Said => ({
  // DynamoDB answers a stranger with 400 where other services say 403.
  status: status === 403 ? 400 : status,
  body: { __type: `com.amazon.coral.service#${name}`, message },
});

/** The names of the two tables of the product. */
type TableNames = { readonly work: string; readonly ballots: string };

type Need = { readonly table: string; readonly action: TableAction };

/** What a caller lacks for an operation, as AWS would name it; undefined when it lacks nothing. */
const missingPermission = (
  grants: Grants,
  names: TableNames,
  operation: string,
  input: unknown,
): string | undefined => {
  const needs = needsOf(operation, input);
  if (needs.length === 0) return `dynamodb:${operation}`;
  const allowed = new Map([
    [names.work, grants.table ?? []],
    [names.ballots, grants.ballots ?? []],
  ]);
  const lacking = needs.find(({ table, action }) => !allowed.get(table)?.includes(action));
  return lacking && `dynamodb:${lacking.action} on table ${lacking.table}`;
};

const OnTable = z.object({ TableName: z.string() });
const Batch = z.object({ RequestItems: z.record(z.string(), z.unknown()) });
const Writes = z.array(z.record(z.string(), z.unknown()));
const Transaction = z.object({ TransactItems: z.array(z.record(z.string(), OnTable)) });

const singles = ["GetItem", "Query", "Scan", "PutItem", "UpdateItem", "DeleteItem"] as const;
const actionOfItem = new Map<string, TableAction>([
  ["Get", "GetItem"],
  ["Put", "PutItem"],
  ["Update", "UpdateItem"],
  ["Delete", "DeleteItem"],
  ["ConditionCheck", "ConditionCheckItem"],
  ["PutRequest", "PutItem"],
  ["DeleteRequest", "DeleteItem"],
]);

/** No needs at all means that no grant covers the operation: it is the operator's alone. */
const needsOf = (operation: string, input: unknown): readonly Need[] => {
  const single = singles.find((action) => action === operation);
  if (single) {
    const { success, data } = OnTable.safeParse(input);
    return success ? [{ table: data.TableName, action: single }] : [];
  }
  switch (operation) {
    case "BatchGetItem":
      return tablesOf(input).map(([table]) => ({ table, action: "BatchGetItem" }));
    case "BatchWriteItem":
      return tablesOf(input).flatMap(([table, writes]) =>
        (Writes.safeParse(writes).data ?? []).flatMap((write) =>
          Object.keys(write).flatMap((kind) => needOf(kind, table)),
        ),
      );
    case "TransactGetItems":
    case "TransactWriteItems":
      return (Transaction.safeParse(input).data?.TransactItems ?? []).flatMap((item) =>
        Object.entries(item).flatMap(([kind, { TableName }]) => needOf(kind, TableName)),
      );
    default:
      return [];
  }
};

const tablesOf = (input: unknown) =>
  Object.entries(Batch.safeParse(input).data?.RequestItems ?? {});

const needOf = (kind: string, table: string): Need[] => {
  const action = actionOfItem.get(kind);
  return action ? [{ table, action }] : [];
};
