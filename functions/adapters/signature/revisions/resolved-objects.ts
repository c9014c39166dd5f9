import { getDictValue, type PdfDictionary, type PdfValue } from "../../inspection/pdf/pdf-reader.ts";
import type { StreamData } from "./stream-data.ts";

/** A value of one revision, in which references are followed. A null or missing one is undefined. */
export type Resolved =
  | Exclude<PdfValue, { readonly kind: "array" | "dictionary" | "reference" }>
  | ResolvedArray
  | ResolvedDictionary
  | ResolvedStream;

export type ResolvedStream = {
  readonly kind: "stream";
  readonly dictionary: ResolvedDictionary;
  readonly data: StreamData;
};

/** Returns the same object whenever it is given the same value. */
export type Resolver = (value: PdfValue | undefined) => Resolved | undefined;

// These are classes because a file can have hundreds of thousands, and closures would take several times the memory.

export class ResolvedArray {
  readonly kind = "array";
  readonly #items: readonly PdfValue[];
  readonly #resolve: Resolver;

  constructor(items: readonly PdfValue[], resolve: Resolver) {
    this.#items = items;
    this.#resolve = resolve;
  }

  items(): (Resolved | undefined)[] {
    return this.#items.map((item) => this.#resolve(item));
  }

  /** Any other item counts as zero. */
  numbers(): number[] {
    return this.items().map((item) => (item?.kind === "number" ? item.value : 0));
  }
}

/** A larger dictionary gets an index, or looking up each of its keys would take quadratic time. */
const maxSearchedEntries = 32;

export class ResolvedDictionary {
  readonly kind = "dictionary";
  readonly #resolve: Resolver;
  #source: PdfDictionary;
  #index: ReadonlyMap<string, PdfValue> | undefined;

  constructor(source: PdfDictionary, resolve: Resolver) {
    this.#source = source;
    this.#resolve = resolve;
  }

  keys(): string[] {
    return this.#source.entries.map(([key]) => key);
  }

  get(key: string): Resolved | undefined {
    if (this.#source.entries.length <= maxSearchedEntries) return this.#resolve(getDictValue(this.#source, key));
    this.#index ??= new Map(this.#source.entries);
    return this.#resolve(this.#index.get(key));
  }

  getDictionary(key: string): ResolvedDictionary | undefined {
    const value = this.get(key);
    return value?.kind === "dictionary" ? value : undefined;
  }

  getArray(key: string): ResolvedArray | undefined {
    const value = this.get(key);
    return value?.kind === "array" ? value : undefined;
  }

  getName(key: string): string | undefined {
    const value = this.get(key);
    return value?.kind === "name" ? value.text : undefined;
  }

  /** Drops the other entries for every object of this revision that refers to the dictionary. */
  keepOnly(keys: ReadonlySet<string>): void {
    this.#source = { ...this.#source, entries: this.#source.entries.filter(([key]) => keys.has(key)) };
    this.#index = undefined;
  }
}

/** Some entries hold one value or an array of them. */
export function listOneOrMany(value: Resolved | undefined): (Resolved | undefined)[] {
  if (value === undefined) return [];
  return value.kind === "array" ? value.items() : [value];
}
