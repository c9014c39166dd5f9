import { withMerit } from "#functions/nominations/achievement-report/merit.rules.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { PrintedAwardee } from "#schemas/documents/document.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { formatAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { findMentions } from "#schemas/rules/wording/unit-mention.rules.ts";
import { isUnitKind, splitWords } from "#schemas/rules/wording/words.rules.ts";
import { previewLine, quoteLine, withoutRewording } from "../document/reworded-line.rules.ts";

export function describeRewording(decision: Decision, awardee: Awardee, units: readonly Organisation[]): Concern {
  const line = formatAwardeeLines({ ...decision, awardees: [awardee] }, units)
    .map(quoteLine)
    .join();
  const before = quoteLine(previewLine(decision, withoutRewording(awardee), units));
  return { kind: "reworded-line", before, line };
}

/** Empty if the desk has gone back to the dossier's merit, or has only tidied it as the wording rules would. */
export function describeMeritEdit(
  decision: Decision,
  awardee: Awardee,
  submitted: string | undefined,
  units: readonly Organisation[],
): Concern[] {
  const { merit } = formatAwardeeLines({ ...decision, awardees: [awardee] }, units)[0] ?? {};
  const { merit: before } = previewLine(decision, withMerit(awardee, submitted ?? ""), units);
  return merit === before ? [] : [{ kind: "edited-merit", before, merit }];
}

/**
 * No rule can tell an outsider from an alliance's own officer with a second office, so a person must look. The desk's
 * own choice to leave the alliance out is shown as a rewording.
 */
export function describeOmittedAlliance(
  { nominee, reworded }: Awardee,
  line: PrintedAwardee | undefined,
  unit: Organisation | undefined,
): Concern[] {
  if (!line || unit?.kind !== "provincial-alliance" || reworded?.omitsAlliance) return [];

  const [isPerson, printed] = [nominee.kind === "individual", quoteLine(line)];
  const words = splitWords(printed);
  const isUnitItself = !isPerson && isUnitKind(words[0]);
  const namesAlliance = findMentions(words, splitWords(unit.name)).length > 0;
  return isUnitItself || namesAlliance
    ? []
    : [{ kind: "omitted-alliance", alliance: unit.name, line: printed, isPerson }];
}
