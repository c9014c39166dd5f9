import type { NewEvent, NominationEvent } from "../nominations/event.ts";
import type { Nomination } from "../nominations/nomination.ts";

/** The `previous` hash of the first entry of every audit chain. */
export const genesisHash = "0".repeat(64);

/** Serialises a value as JSON with sorted keys, so that equal values give equal bytes. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(",")}]`;
  if (typeof value === "object" && value !== null) {
    const entries = Object.entries(value)
      .filter(([, fieldValue]) => fieldValue !== undefined)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, fieldValue]) => `${JSON.stringify(name)}:${canonicalJson(fieldValue)}`);
    return `{${entries.join(",")}}`;
  }
  return JSON.stringify(value ?? null);
}

/** Hashes the canonical JSON of an object without the given keys. */
export function digestWithout<Value extends object>(
  value: Value,
  omittedKeys: readonly (keyof Value)[],
  sha256: (text: string) => string,
): string {
  const omitted = new Set<PropertyKey>(omittedKeys);
  const entries = Object.entries(value).filter(([name]) => !omitted.has(name));
  return sha256(canonicalJson(Object.fromEntries(entries)));
}

/** The head of a hash chain: its number of entries and the hash of the last one. */
type ChainEnd = { readonly eventCount: number; readonly chainHead: string };

/** Numbers and hashes entries so that they extend a hash chain: `SHA-256(previous hash, canonical entry)`. */
export function chainEntries<Entry extends object>(
  end: ChainEnd,
  entries: readonly Entry[],
  sha256: (text: string) => string,
) {
  let previous = end.chainHead;
  return entries.map((entry, index) => {
    const body = { ...entry, number: end.eventCount + index + 1, previous };
    const hash = sha256(previous + canonicalJson(body));
    previous = hash;
    return { ...body, hash };
  });
}

/** Numbers and hashes new events so that they extend a nomination's audit chain. */
export const chainEvents = (
  nomination: Pick<Nomination, "id" | "eventCount" | "chainHead">,
  events: readonly NewEvent[],
  sha256: (text: string) => string,
): NominationEvent[] =>
  chainEntries(
    nomination,
    events.map(({ kind, at, actor, facts, left }) => ({
      nominationId: nomination.id,
      kind,
      at,
      actor,
      facts,
      ...(left && { left }),
    })),
    sha256,
  );

type ChainLink = Pick<NominationEvent, "number" | "previous" | "hash">;

/** Verifies a hash chain. Returns the number of the first invalid event, or undefined if the chain is intact. */
export function findChainBreak(events: readonly ChainLink[], sha256: (text: string) => string): number | undefined {
  let previous = genesisHash;
  for (const [index, { hash, ...body }] of events.entries()) {
    const isValid =
      body.number === index + 1 && body.previous === previous && sha256(previous + canonicalJson(body)) === hash;
    if (!isValid) return index + 1;
    previous = hash;
  }
  return undefined;
}
