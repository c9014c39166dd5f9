import type { TransactWriteCommandInput } from "@aws-sdk/lib-dynamodb";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { truncateIndexKeys } from "./key-limits.ts";
import type { ItemKey } from "./keys.ts";

/** The condition of a write: the item is absent, is present, or has these attributes. An undefined one must be missing. */
type Condition =
  | "absent"
  | "present"
  | { readonly version: number | undefined }
  | { readonly state: string; readonly version?: number | undefined }
  | { readonly at: string }
  | { readonly until: string | undefined }
  | { readonly erasureAskedAt: string | undefined }
  | { readonly answeredAt: undefined }
  | { readonly id: undefined }
  | { readonly continuedBy: undefined };

/** A value that only one row may have, such as a person's email address. */
export type Claim = {
  readonly kind: "award" | "email" | "nominee-name" | "registration-number";
  readonly value: string;
  readonly holder: ItemKey;
  /** Whether a stored row has the value. A claim is never released; it lapses when this is false. */
  readonly isHeldBy: (row: Readonly<Record<string, unknown>>) => boolean;
};

/** One operation in a DynamoDB transaction: a put, an update, a delete or a condition check. */
export type TableWrite =
  | {
      readonly put: ItemKey & Readonly<Record<string, unknown>>;
      readonly when?: Condition;
      /** Set for an item that is known to stay in the same tracked lists. */
      readonly skipsMemberRows?: boolean;
      /** Set by `buildClaimWrite`. */
      readonly claim?: Claim;
    }
  | {
      readonly set: Readonly<Record<string, unknown>>;
      /** Counters to increment. A missing attribute starts at zero. */
      readonly add?: Readonly<Record<string, number>>;
      readonly at: ItemKey;
      readonly when?: Condition;
    }
  | { readonly remove: ItemKey; readonly when?: "present" }
  /** Writes nothing, but fails the transaction if the condition is not met. */
  | { readonly check: ItemKey; readonly when: Condition };

function buildCondition(when: Condition | undefined) {
  if (when === undefined) return {};
  if (when === "absent") return { ConditionExpression: "attribute_not_exists(PK)" };
  if (when === "present") return { ConditionExpression: "attribute_exists(PK)" };
  const expected = Object.entries<unknown>(when);
  const values = expected.flatMap(([name, value]) => (value === undefined ? [] : [[`:${name}`, value] as const]));
  return {
    ConditionExpression: expected
      .map(([name, value]) => (value === undefined ? `attribute_not_exists(#${name})` : `#${name} = :${name}`))
      .join(" AND "),
    ExpressionAttributeNames: Object.fromEntries(expected.map(([name]) => [`#${name}`, name])),
    ...(values.length > 0 && { ExpressionAttributeValues: Object.fromEntries(values) }),
  };
}

type TransactItem = NonNullable<TransactWriteCommandInput["TransactItems"]>[number];

/** Converts a write to a DynamoDB transaction item, which can be combined with items for other tables. */
export function toTransactItem(TableName: string, write: TableWrite): TransactItem {
  if ("put" in write)
    return {
      Put: { TableName, Item: truncateIndexKeys(write.put), ...buildCondition(write.when) },
    };
  if ("remove" in write) {
    return { Delete: { TableName, Key: write.remove, ...buildCondition(write.when) } };
  }
  if ("check" in write) {
    // A check always has a condition; the default only satisfies the type.
    const { ConditionExpression = "", ...names } = buildCondition(write.when);
    return { ConditionCheck: { TableName, Key: write.check, ConditionExpression, ...names } };
  }
  const entries = Object.entries(truncateIndexKeys(write.set));
  const added = Object.entries(write.add ?? {});
  const condition = buildCondition(write.when);
  return {
    Update: {
      TableName,
      Key: write.at,
      ...condition,
      UpdateExpression: [
        `SET ${entries.map((_, index) => `#f${index} = :f${index}`).join(", ")}`,
        ...(added.length > 0 ? [`ADD ${added.map((_, index) => `#a${index} :a${index}`).join(", ")}`] : []),
      ].join(" "),
      ExpressionAttributeNames: {
        ...("ExpressionAttributeNames" in condition && condition.ExpressionAttributeNames),
        ...Object.fromEntries(entries.map(([name], index) => [`#f${index}`, name])),
        ...Object.fromEntries(added.map(([name], index) => [`#a${index}`, name])),
      },
      ExpressionAttributeValues: {
        ...("ExpressionAttributeValues" in condition && condition.ExpressionAttributeValues),
        ...Object.fromEntries(entries.map(([, value], index) => [`:f${index}`, value])),
        ...Object.fromEntries(added.map(([, value], index) => [`:a${index}`, value])),
      },
    },
  };
}

export function getWriteKey(write: TableWrite): ItemKey {
  if ("put" in write) return write.put;
  if ("set" in write) return write.at;
  return "remove" in write ? write.remove : write.check;
}

export type Put = Extract<TableWrite, { readonly put: unknown }>;

/** A put or update that can be sent without a transaction. */
export type StandaloneWrite = Extract<TableWrite, { readonly put: unknown } | { readonly set: unknown }>;

/**
 * Returns the sole write if it can skip the transaction, which costs twice as much. Deletes and increments cannot:
 * after a lost response, reading the item would not show whether they were applied.
 */
export const asStandaloneWrite = ([write, ...others]: readonly TableWrite[]): StandaloneWrite | undefined =>
  write && others.length === 0 && ("put" in write || ("set" in write && !write.add)) ? write : undefined;

/** Merges unconditional updates of the same item, because a transaction may include each item only once. */
export function mergeUpdates(writes: readonly TableWrite[]): TableWrite[] {
  const rows = new Map<unknown, TableWrite>();
  for (const write of writes) {
    const row = "set" in write && !write.add && !write.when ? canonicalJson(write.at) : write;
    const previous = rows.get(row);
    const canMerge = previous && "set" in previous && "set" in write;
    rows.set(row, canMerge ? { ...write, set: { ...previous.set, ...write.set } } : write);
  }
  return [...rows.values()];
}

/** DynamoDB's limit on items per transaction. */
export const maxTransactionItems = 100;

type Increment = Extract<TableWrite, { readonly set: unknown }>;

const isIncrement = (write: TableWrite): write is Increment =>
  "set" in write && write.add !== undefined && write.when === undefined;

function sumIncrements(first: Increment, second: Increment): Increment {
  const add = { ...first.add };
  for (const [name, amount] of Object.entries(second.add ?? {})) add[name] = (add[name] ?? 0) + amount;
  return { at: first.at, set: { ...first.set, ...second.set }, add };
}

/**
 * Joins transactions into one, adding up the increments of a shared item and keeping one of equal checks. Returns
 * undefined if they share an item in another way, or have too many items.
 */
export function combineTransactions(transactions: readonly (readonly TableWrite[])[]): TableWrite[] | undefined {
  const byKey = new Map<string, TableWrite>();
  for (const write of transactions.flatMap(mergeUpdates)) {
    const { PK, SK } = getWriteKey(write);
    const key = JSON.stringify([PK, SK]);
    const earlier = byKey.get(key);
    if (!earlier) byKey.set(key, write);
    else if (isIncrement(earlier) && isIncrement(write)) byKey.set(key, sumIncrements(earlier, write));
    else if (!("check" in write) || canonicalJson(earlier) !== canonicalJson(write)) return undefined;
  }
  return byKey.size <= maxTransactionItems ? [...byKey.values()] : undefined;
}
