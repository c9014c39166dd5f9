import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { findRewordingRefusal, type RewordingRefusal } from "#schemas/rules/decisions/rewording.rules.ts";
import { findBegunNames } from "#schemas/rules/wording/unit-mention.rules.ts";
import { splitWords, startsClause } from "#schemas/rules/wording/words.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { previewLine, quoteLine, withoutRewording } from "../document/reworded-line.rules.ts";
import { rewordMessages } from "./reword-line.messages.ts";

/** One line of a stored draft, with its nominee's unit and today's names of the provinces. */
export type DraftLine = Pick<Decision, "localities"> & {
  readonly decision: Decision;
  readonly awardee: Awardee;
  readonly unit: Organisation;
};

/** What the desk can choose. The post is empty if the line has none. */
export type Wording = { readonly position: string; readonly omitsAlliance: boolean };

export function rewordForm(language: Language, line: DraftLine) {
  const messages = rewordMessages[language];
  const { position = "" } = line.awardee.nominee;
  const post = field.name({ label: messages.position, hint: messages.positionHint(position), maxChars: 200 });
  const omission = field.checkbox({ label: messages.omitsAlliance(line.unit.name), hint: messages.omitsAllianceHint });
  return defineForm(language, {
    position: field.when(getSubmittedPost(line) !== "", post),
    omitsAlliance: field.when(mayOmitAlliance(line), omission),
  });
}

/** The post as the draft prints it without the desk's wording. */
export function getSubmittedPost({ decision, awardee, unit }: DraftLine): string {
  return previewLine(decision, withoutRewording(awardee), [unit]).kind ?? "";
}

export function getCurrentWording(line: DraftLine): Wording {
  const { position = getSubmittedPost(line), omitsAlliance = false } = line.awardee.reworded ?? {};
  return { position, omitsAlliance };
}

/** Only an alliance nominates outsiders, and the wording rules may have left it out already. */
export function mayOmitAlliance({ decision, awardee, unit }: DraftLine): boolean {
  if (awardee.reworded?.omitsAlliance) return true;
  const { place = "" } = previewLine(decision, awardee, [unit]);
  return unit.kind === "provincial-alliance" && place.startsWith(unit.name);
}

/** Each edit is compared with the dossier, as typed or as printed, so that small steps lead nowhere else. */
export function findPostRefusal(line: DraftLine, position: string): RewordingRefusal | undefined {
  if (position === getCurrentWording(line).position) return undefined;
  const [asTyped, asPrinted] = [line.awardee.nominee.position ?? "", getSubmittedPost(line)].map((submitted) =>
    findRewordingRefusal(submitted, position, line.unit.name),
  );
  return asPrinted && asTyped;
}

/**
 * Without its alliance, "Phó Chủ tịch Liên minh HTX tỉnh" would be the province's vice-chairman. An alliance that stands
 * after a comma may only be the nominator.
 */
export function dropsOwnAlliance({ decision, awardee, unit }: DraftLine, edited: Awardee): boolean {
  if (unit.kind !== "provincial-alliance") return false;
  const [post, alliance] = [splitWords(awardee.nominee.position ?? ""), splitWords(unit.name)];
  const isOwnPost = findBegunNames(post, alliance).some(({ start }) => post[start] && !startsClause(post[start]));
  const printed = splitWords(quoteLine(previewLine(decision, edited, [unit])));
  return isOwnPost && findBegunNames(printed, alliance).length === 0;
}

/** The submitted wording undoes the edit, and frees its authors to sign. */
export function applyWording(line: DraftLine, { position, omitsAlliance }: Wording, at: Instant, by: Actor): Awardee {
  const { awardee } = line;
  const isSubmittedPost = position === getSubmittedPost(line) || position === awardee.nominee.position;
  const changes = { ...(!isSubmittedPost && { position }), ...(omitsAlliance && { omitsAlliance }) };
  if (Object.keys(changes).length === 0) return withoutRewording(awardee);

  const others = (awardee.reworded?.by ?? []).filter((editor) => canonicalJson(editor) !== canonicalJson(by));
  return { ...withoutRespelledPost(awardee), reworded: { at, by: [...others, by], ...changes } };
}

/** A post or place that was respelled for printing would hide the new wording. A corrected name stays. */
function withoutRespelledPost({ respelled, ...awardee }: Awardee): Awardee {
  const name = respelled?.line.name;
  return respelled && name !== undefined ? { ...awardee, respelled: { ...respelled, line: { name } } } : awardee;
}
