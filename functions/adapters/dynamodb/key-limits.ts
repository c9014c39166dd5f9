/*
 * DynamoDB refuses a whole request for one empty or oversized key, and a URL, a form or a file can supply one. The
 * table applies these functions, so a store need not check its keys.
 */

import { maxKeyBytes, workTable } from "#schemas/runtime/tables.ts";
import type { ItemKey } from "./keys.ts";

/** Cuts a key between two characters, and replaces half a surrogate pair, which UTF-8 cannot hold. */
export function truncateKey(key: string, maxBytes: number): string {
  const text = key.toWellFormed();
  if (Buffer.byteLength(text) <= maxBytes) return text;
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(maxBytes)).read);
}

export const isKeyValue = (value: string, maxBytes: number): boolean =>
  value !== "" && truncateKey(value, maxBytes) === value;

export const isStorableKey = ({ PK, SK }: ItemKey): boolean =>
  isKeyValue(PK, maxKeyBytes.partition) && isKeyValue(SK, maxKeyBytes.sort);

/** An index key need not be unique, so a long one is cut, here and in the queries for it. */
export function truncateIndexKeys(attributes: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const result = { ...attributes };
  const truncate = (name: string, maxBytes: number) => {
    const value = result[name];
    if (typeof value === "string") result[name] = truncateKey(value, maxBytes);
  };
  for (const { partitionKey, sortKey } of workTable.indexes) {
    truncate(partitionKey, maxKeyBytes.partition);
    truncate(sortKey, maxKeyBytes.sort);
  }
  return result;
}
