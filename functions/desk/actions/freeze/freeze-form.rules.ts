import { extractCitations, formatCitationNumber } from "#functions/nominations/achievement-report/citations.rules.ts";
import { freezeMessages } from "#functions/nominations/eligibility/freeze.messages.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { type Freeze, FreezeKind, FreezeOutcome } from "#schemas/nominations/freeze.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { freezeFormMessages } from "./freeze.messages.ts";
import type { FreezeAction, FreezeActionName } from "./freeze.rules.ts";

/**
 * The freeze form. Freezing needs a kind and a document that is not dated in the future; lifting needs an outcome. Both
 * need a note.
 */
export function freezeForm(language: Language, act: FreezeActionName, today: LocalDate) {
  const { errors, paperHint, noteHint } = freezeFormMessages[language];
  const labels = freezeMessages[language];
  return defineForm(
    language,
    {
      kind: field.when(
        act === "freeze",
        field.choice({
          label: labels.kind,
          error: errors.kind,
          options: FreezeKind.options.map((value) => ({ value, label: labels.kinds[value] })),
        }),
      ),
      paper: field.when(
        act === "freeze",
        field.note({ label: labels.paper, hint: paperHint, error: errors.paper, maxChars: 200 }),
      ),
      outcome: field.when(
        act === "lift",
        field.choice({
          label: labels.outcome,
          error: errors.outcome,
          options: FreezeOutcome.options.map((value) => ({ value, label: labels.outcomes[value] })),
        }),
      ),
      note: field.prose({
        label: labels.note[act],
        hint: noteHint[act],
        error: errors.note,
        maxChars: 2000,
        rows: 4,
      }),
    },
    ({ paper = "" }) => ({
      paper: (parseDocumentRef(paper).date ?? today) > today && errors.future,
    }),
  );
}

/** Converts the values of a valid freeze form to the action that they ask for. */
export const toFreezeAction = ({ kind, paper = "", outcome, note }: ValuesOf<typeof freezeForm>): FreezeAction =>
  outcome === undefined
    ? {
        act: "freeze",
        mark: { kind: FreezeKind.parse(kind), paper, ...parseDocumentRef(paper), note },
      }
    : { act: "lift", outcome, note };

/** Extracts the number and date of the cited document. Empty unless the line cites exactly one. */
function parseDocumentRef(line: string): Pick<Freeze, "number" | "date"> {
  const [cited, ...others] = extractCitations(line);
  if (cited === undefined || others.length > 0) return {};
  const number = formatCitationNumber(cited);
  if (isTruncatedNumber(line, number)) return {};
  return { number, ...(cited.date !== undefined && { date: cited.date }) };
}

/**
 * Detects a truncated document number. Inspectorates use codes such as `TTr`, which the citation parser reads only in
 * part.
 */
function isTruncatedNumber(line: string, number: string): boolean {
  const compact = line
    .normalize("NFC")
    .replace(/\s*[-–—]\s*/gu, "-")
    .replace(/\s*\/\s*/gu, "/");
  return /^\p{L}/u.test(compact.slice(compact.indexOf(number) + number.length));
}
