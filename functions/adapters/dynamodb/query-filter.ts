/** The attribute contains one of `anyOf`, which must not be empty. A dot leads into a map. */
type TextFilter = { readonly attribute: string; readonly anyOf: readonly string[] };

/** DynamoDB filters after it has applied a query's limit, so a page may be short and not the last. */
export type QueryFilter = {
  readonly hasAttribute?: string | undefined;
  readonly where?: readonly TextFilter[] | undefined;
  readonly inForceOn?: string | undefined;
};

type FilterParts = {
  readonly expression: string | undefined;
  readonly names: Readonly<Record<string, string>>;
  readonly values: Readonly<Record<string, string>>;
};

export function buildFilter({ hasAttribute, where = [], inForceOn }: QueryFilter): FilterParts {
  const names: Record<string, string> = {};
  const values: Record<string, string> = {};
  const name = (attribute: string) => addPlaceholder(names, "#f", attribute);
  const value = (text: string) => addPlaceholder(values, ":f", text);
  const conditions = where.map((filter) => {
    const path = filter.attribute.split(".").map(name).join(".");
    return `(${filter.anyOf.map((text) => `contains(${path}, ${value(text)})`).join(" OR ")})`;
  });
  if (hasAttribute !== undefined) conditions.push(`attribute_exists(${name(hasAttribute)})`);
  if (inForceOn !== undefined) {
    const [from, until, day] = [name("from"), name("until"), value(inForceOn)];
    conditions.push(`${from} <= ${day} AND (attribute_not_exists(${until}) OR ${until} >= ${day})`);
  }
  return { expression: conditions.join(" AND ") || undefined, names, values };
}

function addPlaceholder(texts: Record<string, string>, prefix: string, text: string): string {
  const placeholder = `${prefix}${Object.keys(texts).length}`;
  texts[placeholder] = text;
  return placeholder;
}

/** Answers as DynamoDB would, for a row that an index does not show yet. */
export function passesFilter(
  row: Readonly<Record<string, unknown>>,
  { hasAttribute, where = [] }: Omit<QueryFilter, "inForceOn">,
): boolean {
  return (
    (hasAttribute === undefined || hasAttribute in row) &&
    where.every((filter) => {
      const stored = filter.attribute.split(".").reduce<unknown>((map, key) => Reflect.get(Object(map), key), row);
      return typeof stored === "string" && filter.anyOf.some((text) => stored.includes(text));
    })
  );
}
