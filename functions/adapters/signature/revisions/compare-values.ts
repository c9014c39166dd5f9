import { InvalidFile } from "../../inspection/invalid-file.ts";
import type { CheckBudget } from "./check-budget.ts";
import type { Resolved, ResolvedDictionary } from "./resolved-objects.ts";
import { isSameData } from "./stream-data.ts";

export type ValuePair = readonly [Resolved | undefined, Resolved | undefined];

/** Entries that say how a stream is stored. */
const storageKeys: ReadonlySet<string> = new Set(["Length", "Filter", "DecodeParms"]);

const maxPairs = 200_000;

/** Returns whether each pair is equal, with all that it refers to, whatever the object numbers and the compression. */
export function areSameValues(pairs: readonly ValuePair[], budget: CheckBudget): boolean {
  // A form may use the resources that list it, so a pair that was met before is not compared again.
  const partners = new Map<Resolved | undefined, Set<Resolved | undefined>>();
  const pending: ValuePair[] = [];
  let count = 0;

  const admit = (pair: ValuePair): boolean => {
    const [one, other] = pair;
    if (!isContainer(one) && !isContainer(other)) return isSameScalar(one, other, budget);
    const met = partners.get(one) ?? new Set();
    if (met.has(other)) return true;

    count += 1;
    if (count > maxPairs) throw new InvalidFile("decompression-bomb", "objects");
    partners.set(one, met.add(other));
    pending.push(pair);
    return true;
  };

  if (!pairs.every(admit)) return false;
  for (let pair = pending.pop(); pair; pair = pending.pop()) if (!pairChildren(pair)?.every(admit)) return false;
  return true;
}

const isContainer = (value: Resolved | undefined): boolean =>
  value?.kind === "array" || value?.kind === "dictionary" || value?.kind === "stream";

function isSameScalar(one: Resolved | undefined, other: Resolved | undefined, budget: CheckBudget): boolean {
  if (one === other) return true;
  // Programs that rewrite a file round its numbers.
  if (one?.kind === "number" && other?.kind === "number") return one.value.toFixed(2) === other.value.toFixed(2);
  if (!one || !other || !("text" in one && "text" in other)) return false;

  budget.passing.spend(one.text.length >> 12);
  return one.kind === other.kind && one.text === other.text;
}

/** Returns the pairs on which two containers' equality depends, or undefined if they differ already. */
function pairChildren([one, other]: ValuePair): ValuePair[] | undefined {
  if (one?.kind === "array" && other?.kind === "array") {
    const [items, otherItems] = [one.items(), other.items()];
    return items.length === otherItems.length ? items.map((item, index) => [item, otherItems[index]]) : undefined;
  }
  if (one?.kind === "stream" && other?.kind === "stream")
    return isSameData(one.data, other.data) ? pairEntries(one.dictionary, other.dictionary, storageKeys) : undefined;

  // An empty dictionary means the same as none.
  if (one && one.kind !== "dictionary") return undefined;
  return other && other.kind !== "dictionary" ? undefined : pairEntries(one, other);
}

function pairEntries(
  one: ResolvedDictionary | undefined,
  other: ResolvedDictionary | undefined,
  ignoredKeys?: ReadonlySet<string>,
): ValuePair[] {
  // Viewers ignore this list of names. A picture or font of that name is no array.
  const isProcedureSet = (key: string) =>
    key === "ProcSet" && [one, other].every((side) => (side?.get(key)?.kind ?? "array") === "array");

  return [...new Set([...(one?.keys() ?? []), ...(other?.keys() ?? [])])]
    .filter((key) => ignoredKeys?.has(key) !== true && !isProcedureSet(key))
    .map((key) => [one?.get(key), other?.get(key)]);
}
