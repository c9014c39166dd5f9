/*
 * An in-process replacement for the parts of `@aws-sdk/client-dynamodb` and `@aws-sdk/lib-dynamodb` that the stores
 * use. It has the same commands, results and errors, but skips signing and sockets, which dominate the cost of a local
 * call. The bundles for AWS contain the real SDK.
 */

import { setTimeout as sleep } from "node:timers/promises";
import type { AttributeValue } from "@aws-sdk/client-dynamodb";
import { convertToNative, marshall, type NativeAttributeValue } from "@aws-sdk/util-dynamodb";
import { isRecord } from "../../is-record.ts";
import type { SendDynamodbRequest } from "./authorizer.ts";

/** The global key under which the host gives a function its in-process DynamoDB connection. */
export const databaseGlobalKey: unique symbol = /* @__PURE__ */ Symbol.for("suy-ton.database");

type Fields = Readonly<Record<string, unknown>>;

/** An operation and its unmarshalled input. */
class Command {
  readonly operation: string;
  readonly input: Fields;

  constructor(operation: string, input: Fields) {
    this.operation = operation;
    this.input = input;
  }
}

const defineCommand = (operation: string) =>
  class extends Command {
    constructor(input: Fields) {
      super(operation, input);
    }
  };

export const BatchGetCommand = /* @__PURE__ */ defineCommand("BatchGetItem");
export const GetCommand = /* @__PURE__ */ defineCommand("GetItem");
export const PutCommand = /* @__PURE__ */ defineCommand("PutItem");
export const QueryCommand = /* @__PURE__ */ defineCommand("Query");
export const ScanCommand = /* @__PURE__ */ defineCommand("Scan");
export const TransactWriteCommand = /* @__PURE__ */ defineCommand("TransactWriteItems");
export const UpdateCommand = /* @__PURE__ */ defineCommand("UpdateItem");

/** An error response, with the name that the SDK would throw. */
class DatabaseError extends Error {
  readonly CancellationReasons: unknown;
  readonly $metadata: { readonly attempts: number };

  constructor(name: string, { message, CancellationReasons }: Fields, attempts: number) {
    super(typeof message === "string" ? message : name);
    this.name = name;
    this.CancellationReasons = CancellationReasons;
    this.$metadata = { attempts };
  }
}

/** Thrown when the condition of a single write fails. */
export class ConditionalCheckFailedException extends DatabaseError {}

/** Thrown when a transaction is cancelled; `CancellationReasons` says why. */
export class TransactionCanceledException extends DatabaseError {}

const isDatabase = (found: unknown): found is SendDynamodbRequest => typeof found === "function";
const maxAttempts = 3;

function findGlobalDatabase(): SendDynamodbRequest | undefined {
  const found: unknown = Reflect.get(globalThis, databaseGlobalKey);
  return isDatabase(found) ? found : undefined;
}

/** A stand-in for the SDK client that calls the embedded database in process. */
export class DynamoDBClient {
  /** Resolved at the first request at the latest, as the SDK resolves its endpoint. */
  #ask = findGlobalDatabase();

  async send({ operation, input }: Command): Promise<Fields> {
    this.#ask ??= findGlobalDatabase();
    if (!this.#ask) throw new Error("No in-process database is available to this function");
    const marshalled = convertFields(input, (values) => marshall(values, { removeUndefinedValues: true }));
    for (let attempt = 1; ; attempt += 1) {
      const { status, body } = await this.#ask(operation, marshalled);
      if (status === 200) return convertFields(body, unmarshall);
      if (status < 500 || attempt === maxAttempts) throw toSdkError(body, attempt);
      await sleep(50 * attempt);
    }
  }
}

function toSdkError(body: Fields, attempts: number) {
  const name = String(body["__type"]).replace(/^.*#/, "");
  return new (errorClasses.get(name) ?? DatabaseError)(name, body, attempts);
}

/** The error types that the stores distinguish. */
const errorClasses = new Map<string, typeof DatabaseError>([
  ["ConditionalCheckFailedException", ConditionalCheckFailedException],
  ["TransactionCanceledException", TransactionCanceledException],
]);

/** Returns the client unchanged, since it already marshals plain values. */
export const DynamoDBDocumentClient = { from: (client: DynamoDBClient): DynamoDBClient => client };

/** The SDK's `unmarshall` takes several times as long, because it lists the entries of each value. */
function unmarshall(attributes: Record<string, AttributeValue>): Fields {
  const item: Record<string, unknown> = {};
  for (const name of Object.keys(attributes)) item[name] = toNative(attributes[name]);
  return item;
}

function toNative(value: AttributeValue | undefined): unknown {
  if (value?.S !== undefined) return value.S;
  if (value?.M) return unmarshall(value.M);
  if (value?.L) return value.L.map(toNative);
  return value && convertToNative(value);
}

const attributeFields = new Set([
  "Attributes",
  "ExclusiveStartKey",
  "ExpressionAttributeValues",
  "Item",
  "Items",
  "Key",
  "Keys",
  "LastEvaluatedKey",
]);

type ConvertAttributes = (attributes: Record<string, NativeAttributeValue>) => Fields;

/** Applies `convert` to every attribute map in a request or response. */
function convertFields(fields: Fields, convert: ConvertAttributes): Fields {
  const converted: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(fields))
    if (value !== undefined) converted[name] = convertValue(name, value, convert);
  return converted;
}

function convertValue(name: string, value: unknown, convert: ConvertAttributes): unknown {
  if (Array.isArray(value)) return value.map((element) => convertValue(name, element, convert));
  if (!isRecord(value)) return value;
  if (name !== "Responses") return attributeFields.has(name) ? convert(value) : convertFields(value, convert);
  // A batch response lists its items by table name.
  return Object.fromEntries(
    Object.entries(value).map(([table, items]) => [table, convertValue("Items", items, convert)]),
  );
}
