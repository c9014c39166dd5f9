import type { AwardeeLineChange, Decision } from "#schemas/decision.ts";
import type { Language } from "#schemas/primitives.ts";
import { getPresentName, printedName } from "#schemas/rules/decisions/issued-award.rules.ts";
import { isSameName, normalisePersonName } from "#schemas/values/normalise-text.ts";
import { unrevokedAwardees } from "../archive/legal-status.rules.ts";
import { awardeeMessages } from "./awardees.messages.ts";

/** `positions` are the rows' numbers in the decision. */
export type RepeatedName = { readonly positions: readonly number[]; readonly warning: string };

/**
 * Finds the rows that corrections, with the `coming` ones, leave under one name in one unit. They may be namesakes, so
 * nothing is refused or deducted.
 */
export function describeRepeatedNames(
  decision: Decision,
  language: Language,
  coming: readonly AwardeeLineChange[] = [],
): RepeatedName[] {
  const lines = unrevokedAwardees(decision).map((awardee) => {
    const change = coming.find(({ nominationId, part }) => nominationId === awardee.nominationId && part === "name");
    return { awardee, name: change?.to ?? getPresentName(decision, awardee) };
  });
  const groups = Map.groupBy(
    lines,
    ({ awardee, name }) => `${awardee.nominee.organisationId} ${normalisePersonName(name)}`,
  );

  return [...groups.values()].flatMap((group) => {
    const renamed = group.find(({ awardee, name }) => !isSameName(name, printedName(awardee)));
    if (!renamed || group.length === 1) return [];

    const positions = group.map(({ awardee }) => decision.awardees.indexOf(awardee) + 1);
    return { positions, warning: awardeeMessages[language].repeatedName(positions.join(", "), renamed.name) };
  });
}
