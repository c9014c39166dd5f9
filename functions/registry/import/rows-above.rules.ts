import { normaliseForSearch, normaliseUnitForMatch } from "#schemas/values/normalise-text.ts";
import type { UnitIdentity } from "../organisations/duplicate-unit.rules.ts";

type NamedRow = UnitIdentity & { readonly isRegistered: boolean };

/**
 * Returns a function that adds a row under its name's key and lists the rows above that it must be compared with.
 * Thousands may share a key, so it lists only one of each kind that `matchUnits` tells apart: any spelling, the row's
 * own and one without accents, with and without a number.
 */
export function trackRowsAbove(): (key: string, row: NamedRow) => NamedRow[] {
  const groups = new Map<string, Map<string, Map<string, NamedRow>>>();
  return (key, row) => {
    const folded = normaliseUnitForMatch(row.name);
    const spelling = folded === normaliseForSearch(folded) ? "unaccented" : folded;
    const kinds = groups.get(key) ?? new Map<string, Map<string, NamedRow>>();
    const above = [...kinds.values()].flatMap((rows) =>
      ["any", "unaccented", spelling].flatMap((wanted) => rows.get(wanted) ?? []),
    );
    const kind = `${row.isRegistered} ${row.registrationNumber === undefined}`;
    const rows = kinds.get(kind) ?? new Map([["any", row]]);
    groups.set(key, kinds.set(kind, rows.set(spelling, row)));
    return above;
  };
}
