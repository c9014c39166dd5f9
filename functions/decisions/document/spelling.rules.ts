import { field } from "#functions/platform/forms/field.rules.ts";
import { formMessages } from "#functions/platform/forms/form.messages.ts";
import { defineForm, type Fields } from "#functions/platform/forms/form.rules.ts";
import { type Awardee, AwardeeLinePart, type Decision } from "#schemas/decision.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import { type Instant, type Language, Line } from "#schemas/primitives.ts";
import type { CurrentAwardeeLine } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { isDamagedName } from "#schemas/values/damaged-text.ts";
import { findUnprintable, findUnprintableTexts, type UnprintableText } from "#schemas/values/printable.ts";
import { spellingMessages } from "./spelling.messages.ts";

/**
 * Lists the texts of a decision's content that block its signature. An amendment may quote what was already issued, or
 * a name that printed as boxes could never be corrected.
 */
export function findSigningObstacles({ amends }: Pick<Decision, "amends">, content: unknown): UnprintableText[] {
  const issued = findUnprintableTexts([amends?.lines, amends?.subject]);
  const quoted = new Set(issued.flatMap(({ characters }) => characters));
  return findUnprintableTexts(content).filter(({ characters }) =>
    characters.some((character) => !quoted.has(character)),
  );
}

/** The parts of awardees' lines that cannot be printed, by the name of their form field. */
export const listUnprintableParts = (lines: readonly CurrentAwardeeLine[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    lines.flatMap(({ nominationId, line }) =>
      AwardeeLinePart.options.flatMap((part) => {
        const text = line[part] ?? "";
        return findUnprintable(text).length > 0 ? [[`${part}-${nominationId}`, text]] : [];
      }),
    ),
  );

/** Only the unprintable characters may change, so that the desk cannot swap one awardee for another. */
function keepsPrintableWords(before: string, after: string): boolean {
  const unprintable = findUnprintable(before);
  const printable = Array.from(before, (letter) => (unprintable.includes(letter) ? " " : letter));
  let position = 0;
  return (printable.join("").match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? []).every((word) => {
    const index = after.indexOf(word, position);
    position = index + word.length;
    return index >= 0;
  });
}

const maxPartChars = 400;

export const spellingForm = (language: Language, parts: Readonly<Record<string, string>>) =>
  defineForm(
    language,
    Object.fromEntries(Object.entries(parts).map(([name, before]) => [name, partField(before)])),
    (values) =>
      Object.fromEntries(
        Object.entries(parts).map(([name, before]) => [
          name,
          !keepsPrintableWords(before, values[name] ?? before) && spellingMessages[language].keepOtherWords,
        ]),
      ),
  );

/** A part keeps its printable words, so damage that it already has must not stop its respelling. */
function partField(before: string) {
  const options = { label: before, maxChars: maxPartChars };
  return isDamagedName(before) ? field.line(options) : field.name(options);
}

/** Stores the respelled parts of an awardee's line, if the form has any. */
export function respellAwardee(
  awardee: Awardee,
  values: Readonly<Record<string, string>>,
  change: { readonly at: Instant; readonly by: Actor },
): Awardee {
  const parts = AwardeeLinePart.options.flatMap((part) => {
    const text = values[`${part}-${awardee.nominationId}`];
    return text === undefined ? [] : [[part, text] as const];
  });
  if (parts.length === 0) return awardee;
  const line = { ...awardee.respelled?.line, ...Object.fromEntries(parts) };
  return { ...awardee, respelled: { ...change, line } };
}

/**
 * Returns fields for the posted parts that can no longer be respelled and differ from what is stored. Each is labelled
 * with its stored text.
 */
export const listLateParts = (
  language: Language,
  lines: readonly CurrentAwardeeLine[],
  editable: Readonly<Record<string, string>>,
  posted: URLSearchParams,
): Fields =>
  Object.fromEntries(
    lines.flatMap(({ nominationId, line }) =>
      AwardeeLinePart.options.flatMap((part) => {
        const [name, stored] = [`${part}-${nominationId}`, line[part] ?? ""];
        if (name in editable || Line.parse(posted.get(name) ?? stored) === Line.parse(stored)) return [];
        const label = `${formMessages[language].saved}: ${stored}`;
        return [[name, field.line({ label, maxChars: maxPartChars })]];
      }),
    ),
  );
