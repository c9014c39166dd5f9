import type { AwardeeLineChange } from "#schemas/decision.ts";
import type { PrintedAwardee } from "#schemas/documents/document.ts";
import { listNamedUnits } from "#schemas/rules/registry/nominee-name.rules.ts";
import { normaliseUnitForMatch } from "#schemas/values/normalise-text.ts";

/** The names of an awardee's unit, with those of its predecessors and successors, and those of its province's others. */
export type UnitNames = { readonly own: readonly string[]; readonly others: readonly string[] };

/**
 * Finds the other unit that a change would put in place of the awardee's own. The paper would then name one unit,
 * while the register, the prize and the checks for duplicates stayed with another.
 */
export function findOtherUnit(
  line: PrintedAwardee,
  { part, to }: Pick<AwardeeLineChange, "part" | "to">,
  names: UnitNames | undefined,
): string | undefined {
  if (!names) return undefined;
  const allNames = [...names.own, ...names.others];
  const ownKeys = new Set(names.own.map(normaliseUnitForMatch));
  const isOwn = (name: string) => ownKeys.has(normaliseUnitForMatch(name));

  // A post may name a second employer, and a unit's address its landlord, as long as the line keeps its own unit.
  const keptParts = { name: "", kind: line.place ?? "", place: line.name };
  if (listNamedUnits(`${to}, ${keptParts[part]}`, allNames).some(isOwn)) return undefined;

  const printedKeys = listNamedUnits(line[part] ?? "", allNames).map(normaliseUnitForMatch);
  return listNamedUnits(to, allNames).find((name) => !printedKeys.includes(normaliseUnitForMatch(name)));
}
