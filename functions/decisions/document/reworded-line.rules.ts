import type { Awardee, Decision } from "#schemas/decision.ts";
import type { PrintedAwardee } from "#schemas/documents/document.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { formatAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { wordInDecision } from "#schemas/rules/decisions/unit-names.rules.ts";

/** Formats the line that a decision would print for this entry. */
export function previewLine(decision: Decision, entry: Awardee, units: readonly Organisation[]): PrintedAwardee {
  const { renamed: _renamed, omitsWorkplace: _omitsWorkplace, ...awardee } = entry;
  const unit = units.find(({ id }) => id === awardee.nominee.organisationId);
  const [line] = formatAwardeeLines({ ...decision, awardees: [wordInDecision(decision, awardee, unit)] }, units);
  return line ?? { name: awardee.nominee.name };
}

export function withoutRewording({ reworded: _reworded, ...awardee }: Awardee): Awardee {
  return awardee;
}

export const quoteLine = ({ name, kind, place }: PrintedAwardee): string =>
  [name, kind, place].filter((part) => part !== undefined).join(", ");
