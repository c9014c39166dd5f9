/**
 * Where a search looks in a unit's name. Only the end is indexed: `anywhere` costs one query per province, so a page
 * uses it only when the user asks.
 */
export type UnitNamePart = "end" | "anywhere";
