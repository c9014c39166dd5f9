import { createHash } from "node:crypto";

/**
 * Makes seeded choices. Each depends only on the seed, its label and the candidate, so it stays the
 * same when shrinking removes other steps or other candidates.
 */
export type Chooser = ReturnType<typeof createChooser>;

/** Dossier hashes and file ids derive from the bucket's random versions, and a new unit's id from the time. */
const unseeded = /\b([\da-f]{64}|[fo]-[\da-f]{16})\b/g;

export function createChooser(seed: number | string) {
  const fraction = (label: string) =>
    (createHash("sha256").update(`${seed} ${label}`.replaceAll(unseeded, "")).digest().readUInt32BE() + 0.5) / 2 ** 32;
  /** A weighted shuffle (Efraimidis and Spirakis). It leaves out items of weight 0. */
  const order = <Item>(
    label: string,
    items: readonly Item[],
    keyOf: (item: Item) => string = (item) => JSON.stringify(item),
    weightOf: (item: Item) => number = () => 1,
  ): Item[] =>
    items
      .filter((item) => weightOf(item) > 0)
      .map((item) => ({
        item,
        rank: -Math.log(fraction(`${label} ${keyOf(item)}`)) / weightOf(item),
      }))
      .sort((one, other) => one.rank - other.rank)
      .map(({ item }) => item);
  return {
    seed,
    order,
    pick: <Item>(...args: Parameters<typeof order<Item>>): Item | undefined => order(...args)[0],
    chance: (label: string, probability: number) => fraction(label) < probability,
    /** Includes both bounds. */
    integer: (label: string, min: number, max: number) => min + Math.floor(fraction(label) * (max - min + 1)),
  };
}

export const subChooser = ({ seed }: Chooser, label: number | string): Chooser => createChooser(`${seed}/${label}`);

export const byId = ({ id, name }: { readonly id: string; readonly name?: string }): string =>
  id.startsWith("o-") ? (name ?? id) : id;
