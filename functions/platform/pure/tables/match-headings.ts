import { normaliseForSearch } from "#schemas/values/normalise-text.ts";

/** The headings under which people write one column. */
export type Headings = {
  /** The template's heading. It wins over the others. */
  readonly title: string;
  readonly aliases?: readonly string[];
  /** Headings of a first part, such as the family name. It needs a last part. */
  readonly first?: readonly string[];
  /** Headings of a last part, such as the given name. It is appended to the rest. */
  readonly last?: readonly string[];
  /** Goes between the parts; a space by default. */
  readonly separator?: string;
  /** Headings that usually mean something else. One counts if no other heading names the column. */
  readonly fallbacks?: readonly string[];
  /** The same for a last part. */
  readonly lastFallbacks?: readonly string[];
  /** Below its merged heading, these pick its sheet columns from others, such as the name from the post. */
  readonly subheadings?: readonly string[];
  /** Its parts may be a street and a commune, but not two addresses. */
  readonly isOneAddress?: true;
  /** It holds one name, so a heading that is merged over two names must not join them. */
  readonly isOneName?: true;
  /** It only adds to a record, so its value alone makes no row a record. All of its sheet columns are read. */
  readonly isAside?: true;
};

export type HeaderSpec<Column extends string> = {
  readonly columns: readonly Column[];
  readonly headings: Readonly<Record<Column, Headings>>;
  /** The columns that the header must contain. */
  readonly needed: readonly Column[];
};

export const roles = ["title", "aliases", "first", "last"] as const;
export type Match<Column> = { readonly column: Column; readonly role: (typeof roles)[number] };
export type Matcher<Column> = (text: string) => Match<Column> | undefined;

const maxHeadingChars = 200;

/** Ignores accents, case, punctuation, numbering and hints: "2. Họ, tên (*)" is "ho ten". */
const headingKey = (text: string): string =>
  normaliseForSearch(text)
    .replaceAll(/\([^()]*\)|\bva\b|[^a-z]/gu, " ")
    .replaceAll(" ", "");

export const isSerialLabel = (label: string): boolean =>
  label.length < maxHeadingChars && /^(?:so)?(?:s?tt|thutu)$/u.test(headingKey(label));

// A kind of table has up to a thousand headings, and any row may be tried as its header. So their keys are kept.
const knownHeadings = new WeakMap<HeaderSpec<string>, ReadonlyMap<string, Match<string>>>();
const keySets = new WeakMap<readonly string[], ReadonlySet<string>>();

/** Returns the function that tells which column a heading names. */
export function getMatcher<Column extends string>(spec: HeaderSpec<Column>): Matcher<Column> {
  const known = knownHeadings.getOrInsertComputed(spec, mapHeadings);
  return (text) => {
    const found = text === "" || text.length > maxHeadingChars ? undefined : known.get(headingKey(text));
    const column = spec.columns.find((one) => one === found?.column);
    return found && column !== undefined ? { column, role: found.role } : undefined;
  };
}

function mapHeadings(spec: HeaderSpec<string>): ReadonlyMap<string, Match<string>> {
  const known = new Map<string, Match<string>>();
  for (const role of roles.toReversed())
    for (const column of spec.columns)
      for (const text of [spec.headings[column]?.[role] ?? []].flat()) known.set(headingKey(text), { column, role });
  return known;
}

/** Returns the indexes of the labels that are one of these headings. */
export function findLabels(labels: readonly string[], headings: readonly string[] | undefined): number[] {
  if (!headings) return [];
  const keys = keySets.getOrInsertComputed(headings, () => new Set(headings.map(headingKey)));
  return labels.flatMap((label, index) => (keys.has(headingKey(label.slice(0, maxHeadingChars))) ? index : []));
}
