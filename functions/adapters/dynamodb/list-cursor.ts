import { maxKeyBytes } from "#schemas/runtime/tables.ts";
import { isKeyValue, truncateKey } from "./key-limits.ts";

type KeyAttributes = Readonly<Record<string, string>>;

/** Encodes a DynamoDB `LastEvaluatedKey` as a URL-safe pagination cursor. */
export const encodeCursor = (key: Readonly<Record<string, unknown>> | undefined) =>
  key && Buffer.from(JSON.stringify(key)).toString("base64url");

/**
 * Decodes a pagination cursor into an `ExclusiveStartKey`. It must match `partition` and have exactly the attributes in
 * `otherKeyNames` besides. Returns undefined for a malformed cursor or one from another list, which restarts the list.
 */
export function decodeCursor(
  cursor: string | undefined,
  partition: KeyAttributes,
  otherKeyNames: readonly string[],
): KeyAttributes | undefined {
  const key = cursor === undefined ? undefined : parseCursor(cursor);
  if (!key) return undefined;
  const names = new Set([...Object.keys(partition), ...otherKeyNames]);
  const isValid =
    Object.keys(key).length === names.size &&
    [...names].every((name) =>
      name in partition ? key[name] === partition[name] : isKeyValue(key[name] ?? "", maxKeyBytes.sort),
    );
  return isValid ? key : undefined;
}

/** The inclusive bounds of a query's sort key. */
export type KeyRange = { readonly from: string; readonly to: string };

/** Sorts after any character in a key. */
const maxCharacter = "\u{10FFFF}";

/** Leaves room for `maxCharacter`, which has four bytes. */
const maxPrefixBytes = maxKeyBytes.sort - 4;

export const toKeyRange = (prefix: string, throughPrefix = prefix): KeyRange => ({
  from: truncateKey(prefix, maxPrefixBytes),
  to: `${truncateKey(throughPrefix, maxPrefixBytes)}${maxCharacter}`,
});

/** DynamoDB orders strings by their UTF-8 bytes. */
export const isInRange = (key: string, { from, to }: KeyRange): boolean =>
  Buffer.compare(Buffer.from(from), Buffer.from(key)) <= 0 && Buffer.compare(Buffer.from(key), Buffer.from(to)) <= 0;

export const getCursorAttribute = (cursor: string, name: string): string | undefined => parseCursor(cursor)?.[name];

function parseCursor(cursor: string): KeyAttributes | undefined {
  try {
    const parsed: unknown = JSON.parse(Buffer.from(cursor, "base64url").toString("utf8"));
    const entries = Object.entries(typeof parsed === "object" && parsed !== null ? parsed : {});
    const validEntries = entries.filter((entry): entry is [string, string] => isKeyPart(entry[1]));
    return validEntries.length === entries.length ? Object.fromEntries(validEntries) : undefined;
  } catch {
    // The cursor comes from the client, so a malformed one is bad input and not a failure.
    return undefined;
  }
}

const isKeyPart = (value: unknown): value is string =>
  typeof value === "string" && isKeyValue(value, maxKeyBytes.partition);
