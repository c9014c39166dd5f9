import { normaliseForMatch, normaliseForSearch, stripTitles } from "./normalise-text.ts";

/*
 * The one place that decides the order of names. The Vietnamese alphabet runs a ă â b c d đ e ê … o ô ơ … u ư; tones
 * only break ties.
 */

let collator: Intl.Collator | undefined;

/** Compares provinces, clusters and other plain names. "Tổ 2" precedes "Tổ 10". */
export function compareNames(a: string, b: string): number {
  collator ??= new Intl.Collator("vi", { numeric: true });
  return collator.compare(a, b);
}

const abbreviate = (name: string): string => name.replaceAll(/hợp tác xã/giu, "HTX");

/** Compares organisations. "Hợp tác xã" sorts as "HTX". */
export function compareUnitNames(a: string, b: string): number {
  return compareNames(abbreviate(a), abbreviate(b));
}

type Alliance = { readonly name: string; readonly province: string };

/** Compares provincial alliances by place, so that "thành phố" and "tỉnh" do not split a list. */
export function compareAlliances(a: Alliance, b: Alliance): number {
  return compareNames(a.province, b.province) || compareUnitNames(a.name, b.name);
}

/** Compares people as Vietnamese lists do: by the given name, which comes last, then by the rest. */
export function comparePersonNames(a: string, b: string): number {
  const [first, second] = [stripTitles(a), stripTitles(b)];
  const givenName = (name: string): string => name.slice(name.lastIndexOf(" ") + 1);
  return compareNames(givenName(first), givenName(second)) || compareNames(first, second);
}

type Named = { readonly kind: "collective" | "individual"; readonly name: string };

/** Collectives come before individuals, as in every decision. */
export function compareKinds(a: Pick<Named, "kind">, b: Pick<Named, "kind">): number {
  return Number(a.kind === "individual") - Number(b.kind === "individual");
}

export function compareNominees(a: Named, b: Named): number {
  const compare = a.kind === "individual" ? comparePersonNames : compareUnitNames;
  return compareKinds(a, b) || compare(a.name, b.name);
}

/** `{` and `|` follow `z` in ASCII, so "đ" sorts after every word that starts with "d". */
const letterKeys: Readonly<Record<string, string>> = {
  ă: "a{",
  â: "a|",
  đ: "d{",
  ê: "e{",
  ô: "o{",
  ơ: "o|",
  ư: "u{",
};

/**
 * Builds a sort key whose byte order is that of `compareUnitNames`, apart from tones and punctuation, so that an index
 * can page through names. Stored indexes hold it.
 */
export function toUnitSortKey(name: string): string {
  const letters = abbreviate(normaliseForMatch(name))
    .normalize("NFD")
    .replace(/[\u0300\u0301\u0303\u0309\u0323]/gu, "")
    .normalize("NFC")
    .replace(/[ăâđêôơư]/gu, (letter) => letterKeys[letter] ?? letter)
    .replace(/\d+/gu, (digits) => digits.padStart(6, "0"));
  // The spaces put a name before the longer names that start with it.
  return `${normaliseForSearch(letters).slice(0, 200)}  `;
}
