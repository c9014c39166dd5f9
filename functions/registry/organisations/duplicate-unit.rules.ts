import type { Organisation } from "#schemas/registry/registry.ts";
import { mayBeSameSpelling, normaliseRegistrationNumber, normaliseUnitName } from "#schemas/values/normalise-text.ts";

export type UnitIdentity = Pick<Organisation, "name" | "registrationNumber">;

/**
 * What two units have in common, strongest first. Only `number` proves that they are one unit. `name` may be one name
 * in two spellings; `letters` is two names that differ only in accents.
 */
const unitMatches = ["number", "name", "letters"] as const;
export type UnitMatch = (typeof unitMatches)[number];

/**
 * Compares two units of one province. If both have a registration number, it alone decides.
 *
 * What the callers do with a match:
 * - The same number: a form refuses, and a sheet or a join request means that unit.
 * - The same name, and a number is missing: a form asks (`distinct=yes`), and a sheet asks if its
 *   row contradicts the unit. A join request asks (`identity`), with `same` as the default unless
 *   the address differs.
 * - Other accents: a form and a join request ask. A sheet adds the unit and lists the pair.
 */
export function matchUnits(unit: UnitIdentity, other: UnitIdentity): UnitMatch | undefined {
  const number = normaliseRegistrationNumber(unit.registrationNumber ?? "");
  const otherNumber = normaliseRegistrationNumber(other.registrationNumber ?? "");
  if (number !== "" && otherNumber !== "") return number === otherNumber ? "number" : undefined;
  if (mayBeSameSpelling(unit.name, other.name)) return "name";
  return normaliseUnitName(unit.name) === normaliseUnitName(other.name) ? "letters" : undefined;
}

export type DuplicateUnit = { readonly unit: Organisation; readonly by: UnitMatch };

/** Lists the other units that a candidate may duplicate, the strongest match first. */
export function rankDuplicateUnits(
  units: readonly Organisation[],
  candidate: UnitIdentity & Partial<Pick<Organisation, "id">>,
): DuplicateUnit[] {
  return units
    .flatMap((unit) => {
      const by = unit.id === candidate.id ? undefined : matchUnits(unit, candidate);
      return by ? { unit, by } : [];
    })
    .toSorted((a, b) => unitMatches.indexOf(a.by) - unitMatches.indexOf(b.by));
}

/**
 * Returns whether a text looks like a registration number: letters, digits and separators, with at least three
 * consecutive digits. A spreadsheet's rounded "5.9E09" is not one.
 */
export const isRegistrationNumber = (text: string): boolean =>
  /^[\p{L}\d][\p{L}\d .:/\p{Pd}]{2,29}$/u.test(text) &&
  !/^\d\.\d+e\d+$/iu.test(text) &&
  /\d{3}/u.test(text.replace(/[^\p{L}\d]/gu, ""));
