import { normaliseForMatch, normaliseForSearch } from "#schemas/values/normalise-text.ts";

/** A spreadsheet's column often holds only "1" or "Nông nghiệp". */
export const toBlocName = (text: string): string =>
  /^(?:khoi|cum)\b/u.test(normaliseForSearch(text)) ? text : `Khối ${text}`;

/** "Khối thi đua số 01" and "khoi 1" have one key. "1.1" and "11" differ, as do "Đông" and "Đồng". */
export const blocNameKey = (name: string): string =>
  normaliseForMatch(toBlocName(name))
    // Normalising moves the tone of "khối" to its last vowel.
    .replace(/^kh\p{L}{2} (?:thi [dđ]ua )?(?:s\p{L} (?=\d))?/u, "")
    .replaceAll(/(?<=\d)[^\p{L}\d]+(?=\d)/gu, "_")
    .replaceAll(/(?<!\d)0+(?=\d)|[^\p{L}\d_]|(?<!\d)_|_(?!\d)/gu, "");

/** Whether two names may be one bloc's: one has the other's key, with or without its accents. */
export function mayBeSameBloc(name: string, other: string): boolean {
  const [a, b] = [blocNameKey(name), blocNameKey(other)];
  return a === b || normaliseForSearch(a) === b || a === normaliseForSearch(b);
}

/**
 * Maps each typed name to the name of the bloc that it means: a stored one, or else its first spelling with accents. A
 * name is left out if missing accents let it mean several blocs.
 */
export function resolveBlocNames(typed: readonly string[], stored: readonly string[]): ReadonlyMap<string, string> {
  const byKey = Map.groupBy(new Set([...stored, ...typed]), blocNameKey);
  const storedNames = new Set(stored);
  const resolved = new Map<string, string>();
  for (const [plainKey, group] of Map.groupBy(byKey, ([key]) => normaliseForSearch(key))) {
    const plain = byKey.get(plainKey) ?? [];
    const accented = group.flatMap(([key, names]) => (key === plainKey ? [] : [names]));
    const storedPlain = plain.find((name) => storedNames.has(name));
    const resolve = (names: readonly string[]): string | undefined => {
      const [first = ""] = names;
      if (storedNames.has(first)) return first;
      if (accented.length <= 1) return storedPlain ?? accented[0]?.[0] ?? first;
      return names === plain || storedPlain !== undefined ? undefined : first;
    };
    for (const [, names] of group) {
      const meant = resolve(names);
      if (meant !== undefined) for (const name of names) resolved.set(name, meant);
    }
  }
  return resolved;
}

/**
 * The id follows from the name, so that next year's bloc of that name is offered this year's scale. Stored ids fix what
 * it follows from: the name without accents and punctuation.
 */
export function newBlocId(
  { allianceId, blocs }: { readonly allianceId: string; readonly blocs: readonly { readonly id: string }[] },
  name: string,
  sha256: (text: string) => string,
): string {
  const prefix = allianceId.slice(0, 60).replace(/-$/u, "");
  const seed = normaliseForSearch(toBlocName(name))
    .replace(/^khoi (?:thi dua )?(?:so (?=\d))?/u, "")
    .replaceAll(/\b0+(?=\d)|[^a-z\d]/gu, "");
  for (let attempt = 0; ; attempt += 1) {
    const id = `${prefix}-${sha256(`${allianceId} ${seed} ${attempt}`).slice(0, 10)}`;
    if (!blocs.some((bloc) => bloc.id === id)) return id;
  }
}
