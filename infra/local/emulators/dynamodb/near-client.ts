/*
 * What the product's stores use of `@aws-sdk/client-dynamodb` and `@aws-sdk/lib-dynamodb`, for functions that
 * live beside their database: the same commands, answers and errors, without the signatures and sockets that
 * took most of their time here. The real ones are in the bundles for the cloud.
 */
import { marshall, unmarshall, type NativeAttributeValue } from "@aws-sdk/util-dynamodb";
import { setTimeout as pause } from "node:timers/promises";
import { isRecord } from "../../is-record.ts";
import type { AskDatabase } from "./gate.ts";

/** Under this name the host leaves the database in the globals of whoever may ask it. */
export const placeOfDatabase: unique symbol = /* @__PURE__ */ Symbol.for("suy-ton.database");

type Fields = Readonly<Record<string, unknown>>;

/** One operation and its input, in plain values. */
class Command {
  readonly operation: string;
  readonly input: Fields;

  constructor(operation: string, input: Fields) {
    this.operation = operation;
    this.input = input;
  }
}

const commandOf = (operation: string) =>
  class extends Command {
    constructor(input: Fields) {
      super(operation, input);
    }
  };

export const BatchGetCommand = /* @__PURE__ */ commandOf("BatchGetItem");
export const GetCommand = /* @__PURE__ */ commandOf("GetItem");
export const PutCommand = /* @__PURE__ */ commandOf("PutItem");
export const QueryCommand = /* @__PURE__ */ commandOf("Query");
export const ScanCommand = /* @__PURE__ */ commandOf("Scan");
export const TransactWriteCommand = /* @__PURE__ */ commandOf("TransactWriteItems");
export const UpdateCommand = /* @__PURE__ */ commandOf("UpdateItem");

/** An answer that says no, under the name that the SDK throws. */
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

/** A single write whose condition did not hold. */
export class ConditionalCheckFailedException extends DatabaseError {}

/** A transaction that was not made, and why. */
export class TransactionCanceledException extends DatabaseError {}

const isDatabase = (found: unknown): found is AskDatabase => typeof found === "function";
const tries = 3;

const besideUs = (): AskDatabase | undefined => {
  const found: unknown = Reflect.get(globalThis, placeOfDatabase);
  return isDatabase(found) ? found : undefined;
};

/** Asks the database that lies beside it. */
export class DynamoDBClient {
  /** Found at the first question, as the SDK finds its endpoint. */
  #ask = besideUs();

  async send({ operation, input }: Command): Promise<Fields> {
    this.#ask ??= besideUs();
    if (!this.#ask) throw new Error("no database lives beside this function");
    const asked = within(input, (values) => marshall(values, { removeUndefinedValues: true }));
    for (let tried = 1; ; tried += 1) {
      const { status, body } = await this.#ask(operation, asked);
      if (status === 200) return within(body, unmarshall);
      if (status < 500 || tried === tries) throw errorOf(body, tried);
      await pause(50 * tried);
    }
  }
}

const errorOf = (body: Fields, attempts: number) => {
  const name = String(body["__type"]).replace(/^.*#/, "");
  return new (errors.get(name) ?? DatabaseError)(name, body, attempts);
};

/** Those that the stores tell apart. */
const errors = new Map<string, typeof DatabaseError>([
  ["ConditionalCheckFailedException", ConditionalCheckFailedException],
  ["TransactionCanceledException", TransactionCanceledException],
]);

/** The client itself: it speaks in plain values. */
export const DynamoDBDocumentClient = { from: (client: DynamoDBClient): DynamoDBClient => client };

/** All pages of a query. */
export async function* paginateQuery(
  { client }: { readonly client: DynamoDBClient },
  input: Fields,
): AsyncGenerator<Fields> {
  let ExclusiveStartKey: unknown;
  do {
    const page = await client.send(new QueryCommand({ ...input, ExclusiveStartKey }));
    yield page;
    ExclusiveStartKey = page["LastEvaluatedKey"];
  } while (ExclusiveStartKey !== undefined);
}

/** Where inputs and answers hold the attributes of items. */
const holders = new Set([
  "Attributes",
  "ExclusiveStartKey",
  "ExpressionAttributeValues",
  "Item",
  "Items",
  "Key",
  "Keys",
  "LastEvaluatedKey",
]);

type Change = (attributes: Record<string, NativeAttributeValue>) => Fields;

/** Changes the attributes of items within an input or an answer. */
const within = (fields: Fields, change: Change): Fields =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, changed(name, value, change)]],
    ),
  );

const changed = (name: string, value: unknown, change: Change): unknown => {
  if (Array.isArray(value)) return value.map((one) => changed(name, one, change));
  if (!isRecord(value)) return value;
  if (name !== "Responses") return holders.has(name) ? change(value) : within(value, change);
  // A batch has its items under the names of their tables.
  return Object.fromEntries(
    Object.entries(value).map(([table, items]) => [table, changed("Items", items, change)]),
  );
};
