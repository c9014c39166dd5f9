import type { NewEvent, NominationEvent } from "../event.ts";
import type { Nomination } from "../nomination.ts";

/** What every chain begins with. */
export const chainStart = "0".repeat(64);

/** A value as one line of JSON whose keys are in order: the same facts, the same bytes. */
export const canonical = (value: unknown): string => {
  if (Array.isArray(value)) return `[${value.map(canonical).join(",")}]`;
  if (typeof value === "object" && value !== null) {
    const entries = Object.entries(value)
      .filter(([, part]) => part !== undefined)
      .sort(([one], [two]) => (one < two ? -1 : 1))
      .map(([name, part]) => `${JSON.stringify(name)}:${canonical(part)}`);
    return `{${entries.join(",")}}`;
  }
  return JSON.stringify(value ?? null);
};

/** One digest over everything that a thing says, but for some of its parts. */
export const digestWithout = <Thing extends object>(
  thing: Thing,
  parts: readonly (keyof Thing)[],
  sha256: (text: string) => string,
): string => {
  const left = new Set<PropertyKey>(parts);
  const said = Object.entries(thing).filter(([name]) => !left.has(name));
  return sha256(canonical(Object.fromEntries(said)));
};

/** The end of a chain: how many entries it has, and the hash of the last. */
type ChainEnd = { readonly eventCount: number; readonly chainHead: string };

/** Links entries onto the end of a chain: `SHA-256(previous hash, canonical entry)`. */
export const chained = <Entry extends object>(
  end: ChainEnd,
  entries: readonly Entry[],
  sha256: (text: string) => string,
) => {
  let previous = end.chainHead;
  return entries.map((entry, at) => {
    const body = { ...entry, number: end.eventCount + at + 1, previous };
    const hash = sha256(previous + canonical(body));
    previous = hash;
    return { ...body, hash };
  });
};

/** Links events onto the end of a nomination's chain. */
export const linked = (
  nomination: Pick<Nomination, "id" | "eventCount" | "chainHead">,
  events: readonly NewEvent[],
  sha256: (text: string) => string,
): NominationEvent[] =>
  chained(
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

type Chained = Pick<NominationEvent, "number" | "previous" | "hash">;

/** The number of the first event that does not fit its chain; undefined when all fit. */
export const brokenAt = (
  events: readonly Chained[],
  sha256: (text: string) => string,
): number | undefined => {
  let previous = chainStart;
  for (const [at, { hash, ...body }] of events.entries()) {
    const fits =
      body.number === at + 1 &&
      body.previous === previous &&
      sha256(previous + canonical(body)) === hash;
    if (!fits) return at + 1;
    previous = hash;
  }
  return undefined;
};
