/*
 * Refuses the requests that DynamoDB refuses and dynoxide accepts. Only the request is checked, so a row that was
 * stored before a check existed can still be read, changed and deleted.
 */

import * as z from "zod";
import { maxKeyBytes, workTable } from "#schemas/runtime/tables.ts";
import { isRecord } from "../../is-record.ts";
import { ServiceError } from "../emulator.ts";

/*
 * AWS documents the sizes of keys, the empty attribute name and the update of a key. The checks for an empty expression
 * map, a start key outside the range and overlapping paths follow error messages that users and other emulators report.
 */

const Attributes = z.custom<Readonly<Record<string, unknown>>>(isRecord);

/** The checked parts of a request, or of one action of a transaction. */
const Action = z.object({
  Item: Attributes.optional(),
  ExclusiveStartKey: Attributes.optional(),
  ExpressionAttributeNames: z.record(z.string(), z.string()).optional(),
  ExpressionAttributeValues: Attributes.optional(),
  KeyConditionExpression: z.string().default(""),
  UpdateExpression: z.string().default(""),
});
type Action = z.infer<typeof Action>;

const Transaction = z.object({ TransactItems: z.array(z.record(z.string(), Action)) });

/** The ballot table's keys have the same names as the work table's. */
const keyLimits = new Map<string, number>(
  [workTable, ...workTable.indexes].flatMap(({ partitionKey, sortKey }) => [
    [partitionKey, maxKeyBytes.partition],
    [sortKey, maxKeyBytes.sort],
  ]),
);

/** Throws a `ValidationException`. A malformed request passes, since the database explains it. */
export function assertWithinLimits(operation: string, input: unknown): void {
  const actions =
    operation === "TransactWriteItems"
      ? Transaction.safeParse(input).data?.TransactItems.flatMap((item) => Object.values(item))
      : [Action.safeParse(input).data];
  for (const action of actions ?? []) {
    if (action) checkAction(action);
  }
}

function checkAction(action: Action): void {
  const { Item, ExpressionAttributeNames: names, ExpressionAttributeValues: values } = action;
  const hasEmptyMap = [names, values].some((map) => map && Object.keys(map).length === 0);
  if (hasEmptyMap) throw invalid("ExpressionAttributeNames and ExpressionAttributeValues must not be empty");
  if (hasEmptyName({ M: Item }) || hasEmptyName({ M: values })) throw invalid("An attribute name must not be empty");

  for (const [name, value] of Object.entries(Item ?? {})) checkKey(name, value);
  checkKeyCondition(action);
  checkUpdate(action);
}

const invalid = (message: string) => new ServiceError("ValidationException", message);

function hasEmptyName(value: unknown): boolean {
  if (!isRecord(value)) return false;
  const { M: map, L: list } = value;
  if (Array.isArray(list)) return list.some(hasEmptyName);
  return isRecord(map) && ("" in map || Object.values(map).some(hasEmptyName));
}

const toBytes = (value: unknown): Buffer | undefined =>
  isRecord(value) && typeof value["S"] === "string" ? Buffer.from(value["S"]) : undefined;

function checkKey(name: string, value: unknown): void {
  const maxBytes = keyLimits.get(name);
  if (maxBytes === undefined) return;
  const size = toBytes(value)?.length;
  if (size !== undefined && (size === 0 || size > maxBytes))
    throw invalid(`The key attribute ${name} must have 1 to ${maxBytes} bytes, not ${size}`);
}

const comparisonPattern = /([#\w]+)\s*([<>]=?|=|,|\sBETWEEN\s)\s*(:\w+)(?:\s+AND\s+(:\w+))?/giu;

/** Lists each comparison or assignment. The operator of `begins_with` is its comma. */
const listComparisons = (expression: string, action: Action) =>
  Array.from(expression.matchAll(comparisonPattern), ([, name = "", operator = "", ...operands]) => ({
    name: action.ExpressionAttributeNames?.[name] ?? name,
    operator,
    values: operands.map((operand) => action.ExpressionAttributeValues?.[operand]),
  }));

function checkKeyCondition(action: Action): void {
  const start = action.ExclusiveStartKey ?? {};
  for (const [name, value] of Object.entries(start)) checkKey(name, value);
  for (const { name, operator, values } of listComparisons(action.KeyConditionExpression, action)) {
    for (const value of values) checkKey(name, value);
    const [key, first, second] = [start[name], ...values].map(toBytes);
    if (key && first && !satisfies(key, operator, first, second))
      throw invalid("The provided starting key is outside the query's key condition");
  }
}

function satisfies(key: Buffer, operator: string, first: Buffer, second?: Buffer): boolean {
  const order = key.compare(first);
  if (second) return order >= 0 && key.compare(second) <= 0;
  if (operator === ",") return key.subarray(0, first.length).equals(first);
  if (order === 0) return operator.includes("=");
  return operator.includes(order < 0 ? "<" : ">");
}

/** The database checks the targets of a single update, but not of one in a transaction. */
function checkUpdate(action: Action): void {
  for (const { name, values } of listComparisons(action.UpdateExpression, action)) checkKey(name, values[0]);

  const withoutArguments = action.UpdateExpression.replaceAll(/\([^)]*\)/gu, "");
  const targets = Array.from(
    withoutArguments.matchAll(/(?:\b(?:SET|ADD|REMOVE|DELETE)\s|,)\s*([#\w.[\]]+)/giu),
    ([, name = ""]) => action.ExpressionAttributeNames?.[name] ?? name,
  );

  if (targets.includes(workTable.partitionKey) || targets.includes(workTable.sortKey))
    throw invalid("Cannot update an attribute that is part of the key");
  if (new Set(targets).size < targets.length) throw invalid("Invalid UpdateExpression: two document paths overlap");
}
