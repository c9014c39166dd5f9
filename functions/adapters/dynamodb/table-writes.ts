import type { TransactWriteCommandInput } from "@aws-sdk/lib-dynamodb";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import type { Key } from "./keys.ts";

/** What must be so for a write to happen: nothing there yet, or a version or a state as it was read. */
type Condition = "absent" | "present" | { readonly version: number } | { readonly state: string };

/** One write of a transaction. */
export type Write =
  | { readonly put: Key & Readonly<Record<string, unknown>>; readonly when?: Condition }
  | {
      readonly set: Readonly<Record<string, unknown>>;
      /** Added to what stands there; to nothing, if nothing does. */
      readonly add?: Readonly<Record<string, number>>;
      readonly at: Key;
      readonly when?: Condition;
    }
  | { readonly remove: Key; readonly when?: "present" }
  /** Writes nothing, and holds the others back when it is not so. */
  | { readonly check: Key; readonly when: Condition };

const conditionOf = (when: Condition | undefined) => {
  if (when === undefined) return {};
  if (when === "absent") return { ConditionExpression: "attribute_not_exists(PK)" };
  if (when === "present") return { ConditionExpression: "attribute_exists(PK)" };
  const [name, value] = "version" in when ? ["version", when.version] : ["state", when.state];
  return {
    ConditionExpression: "#was = :was",
    ExpressionAttributeNames: { "#was": name },
    ExpressionAttributeValues: { ":was": value },
  };
};

type TransactItem = NonNullable<TransactWriteCommandInput["TransactItems"]>[number];

/** A write as an item of a transaction, which may hold items of other tables too. */
export const itemOf = (TableName: string, write: Write): TransactItem => {
  if ("put" in write) return { Put: { TableName, Item: write.put, ...conditionOf(write.when) } };
  if ("remove" in write) {
    return { Delete: { TableName, Key: write.remove, ...conditionOf(write.when) } };
  }
  if ("check" in write) {
    // Every condition has an expression; only its absence has none.
    const { ConditionExpression = "", ...names } = conditionOf(write.when);
    return { ConditionCheck: { TableName, Key: write.check, ConditionExpression, ...names } };
  }
  const entries = Object.entries(write.set);
  const added = Object.entries(write.add ?? {});
  const condition = conditionOf(write.when);
  return {
    Update: {
      TableName,
      Key: write.at,
      ...condition,
      UpdateExpression: [
        `SET ${entries.map((_, at) => `#f${at} = :f${at}`).join(", ")}`,
        ...(added.length > 0 ? [`ADD ${added.map((_, at) => `#a${at} :a${at}`).join(", ")}`] : []),
      ].join(" "),
      ExpressionAttributeNames: {
        ...("ExpressionAttributeNames" in condition && condition.ExpressionAttributeNames),
        ...Object.fromEntries(entries.map(([name], at) => [`#f${at}`, name])),
        ...Object.fromEntries(added.map(([name], at) => [`#a${at}`, name])),
      },
      ExpressionAttributeValues: {
        ...("ExpressionAttributeValues" in condition && condition.ExpressionAttributeValues),
        ...Object.fromEntries(entries.map(([, value], at) => [`:f${at}`, value])),
        ...Object.fromEntries(added.map(([, value], at) => [`:a${at}`, value])),
      },
    },
  };
};

/** The row that a write is about. */
export const placeOf = (write: Write): Key => {
  if ("put" in write) return write.put;
  if ("set" in write) return write.at;
  return "remove" in write ? write.remove : write.check;
};

/** A write that needs no others. */
export type Single = Extract<Write, { readonly put: unknown } | { readonly set: unknown }>;

/**
 * The only one of some writes, if it needs no transaction, which costs twice as much. What it leaves tells
 * later whether it was done; a removal leaves nothing to tell by, and a sum not enough.
 */
export const single = ([write, ...others]: readonly Write[]): Single | undefined =>
  write && others.length === 0 && ("put" in write || ("set" in write && !write.add))
    ? write
    : undefined;

/** A transaction takes each row once: what several writes only set there is set by one. */
export const withSetsJoined = (writes: readonly Write[]): Write[] => {
  const rows = new Map<unknown, Write>();
  for (const write of writes) {
    const row = "set" in write && !write.add && !write.when ? canonical(write.at) : write;
    const before = rows.get(row);
    const joins = before && "set" in before && "set" in write;
    rows.set(row, joins ? { ...write, set: { ...before.set, ...write.set } } : write);
  }
  return [...rows.values()];
};
