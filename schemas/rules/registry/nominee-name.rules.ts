import type { Nominee } from "../../nominations/nomination.ts";
import type { Organisation } from "../../registry/registry.ts";
import { normaliseUnitForMatch } from "../../values/normalise-text.ts";

export type NamedUnit = Pick<Organisation, "calledBefore" | "name">;

/** Gives a nominee its unit's registered name, wherever a former one occurs. A merged unit keeps its last name. */
export function nameNominee<Named extends Pick<Nominee, "kind" | "name" | "position">>(
  nominee: Named,
  unit: NamedUnit | undefined,
): Named {
  const { kind, name, position } = nominee;
  if (kind === "collective") return { ...nominee, name: replaceFormerNames(name, unit) };
  return position === undefined ? nominee : { ...nominee, position: replaceFormerNames(position, unit) };
}

/** Whether a nominee is the unit itself, under a name that it no longer has. */
export const isFormerUnitName = (
  { kind, name }: Pick<Nominee, "kind" | "name">,
  unit: NamedUnit | undefined,
): boolean => kind === "collective" && unit !== undefined && findFormerName(name, unit)?.name === name;

/** Returns the unit's name for a person or a team, unless it is the nominee or the position names it. */
export const nameWorkplace = (
  { name, position = "" }: Pick<Nominee, "name" | "position">,
  unit: NamedUnit | undefined,
): string | undefined =>
  unit && normaliseUnitForMatch(name) !== normaliseUnitForMatch(unit.name) && !namesUnit(position, unit.name)
    ? unit.name
    : undefined;

/** Whether a text such as `Giám đốc Hợp tác xã Nam Yang` contains a unit's whole name. */
export function namesUnit(text: string, unitName: string): boolean {
  const name = normaliseUnitForMatch(unitName);
  return normaliseUnitForMatch(text).includes(name) && findNames(text, [name]).length > 0;
}

/** Lists those of some units' names that a text contains whole, as the text spells them. */
export function listNamedUnits(text: string, unitNames: readonly string[]): string[] {
  const normalised = normaliseUnitForMatch(text);
  const candidates = unitNames.map(normaliseUnitForMatch).filter((name) => normalised.includes(name));
  return candidates.length === 0 ? [] : findNames(text, candidates).map(({ name }) => name);
}

export function replaceFormerNames(text: string, unit: NamedUnit | undefined): string {
  const found = unit && findFormerName(text, unit);
  if (!found) return text;
  return text.slice(0, found.start) + unit.name + replaceFormerNames(text.slice(found.start + found.name.length), unit);
}

type FoundName = { readonly name: string; readonly start: number };

/** Finds the first former name as the text spells it. */
export function findFormerName(text: string, { name, calledBefore = [] }: NamedUnit): FoundName | undefined {
  const formerNames = calledBefore.map(normaliseUnitForMatch);
  if (!formerNames.some((former) => normaliseUnitForMatch(text).includes(former))) return undefined;
  return findNames(text, [normaliseUnitForMatch(name), ...formerNames]).find(
    (found) => found.name !== name && formerNames.includes(normaliseUnitForMatch(found.name)),
  );
}

/** Finds normalised names as the text spells them. One name may contain another, so the longest counts. */
function findNames(text: string, names: readonly string[]): FoundName[] {
  const words = [...text.matchAll(/[\p{L}\p{M}\d]+|[^\s\p{Pd}]/gu)];
  // "HTX Hòa Bình" and "HTX Hòa 2" are other units than "HTX Hòa".
  const ends = words.map((word) => word.index + word[0].length).filter((end) => !/^ [\p{Lu}\d]/u.test(text.slice(end)));
  const found: FoundName[] = [];
  let searchedUntil = 0;
  for (const { index: start } of words) {
    if (start < searchedUntil) continue;
    const end = ends.findLast((one) => one > start && names.includes(normaliseUnitForMatch(text.slice(start, one))));
    if (end === undefined) continue;
    found.push({ name: text.slice(start, end), start });
    searchedUntil = end;
  }
  return found;
}
