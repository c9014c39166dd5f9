import {
  formatSubmissionNumber,
  getKindCode,
  getSubmissionCode,
} from "#functions/nominations/dispatch/submission-number.rules.ts";
import type { FieldDefinition, FieldResult, FieldTexts } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { DecisionNumber, Language } from "#schemas/primitives.ts";
import { parseDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { findIssuerCode, getIssuerCode, isProvincialIssuerCode } from "#schemas/submissions/issuer-code.rules.ts";
import { issuerCodeMessages } from "./issuer-code.messages.ts";
import { getSubmissionMessages } from "./submission.messages.ts";

const maxNumber = 99_999;

type Paper = Parameters<typeof getSubmissionCode>[0];

/** `issuerCode` is set if a province typed its code after the number. */
export type TypedNumber = { readonly number: DecisionNumber; readonly issuerCode: string | undefined };

/** Parses a paper's number as people type it: `3`, `03/qđ-lm` or `03 / QD – LM ngày 05/01/2027`. */
export function parsePaperNumber(text: string, paper: Paper): Partial<TypedNumber> & { readonly year?: number } {
  const issuerCode = paper.allianceId === nationalAllianceId ? undefined : findIssuerCode(text)?.code;
  const code = getSubmissionCode({ ...paper, issuerCode: issuerCode ?? paper.issuerCode });
  return { ...parseDecisionNumber(text, [code]), issuerCode };
}

/**
 * The field for a paper's number, in a form that also has its `date`, and perhaps its `issuerCode`. It has no numeric
 * keyboard, on which a phone could not type `47a`.
 */
export function paperNumberField(
  texts: FieldTexts & { readonly error: string },
  paper: Paper,
): FieldDefinition<TypedNumber> {
  const typed = field.note({ ...texts, maxChars: 100, width: "medium" });
  return {
    control: typed.control,
    read: (input, name, language) => {
      const text = typed.read(input, name, language);
      if ("error" in text) return text;

      const { number, year, issuerCode } = parsePaperNumber(text.value, paper);
      if (number === undefined || Number.parseInt(String(number), 10) > maxNumber) return { error: texts.error };
      if (issuerCode !== undefined && !isProvincialIssuerCode(issuerCode))
        return { error: issuerCodeMessages[language].error };

      const date = field.date(texts).read(input, "date", language);
      if (year !== undefined && "value" in date && yearOf(date.value) !== year)
        return { error: getSubmissionMessages(language).prepare.otherYear(year) };

      const shownCode = issuerCode ?? findIssuerCode(input.get("issuerCode") ?? "")?.code ?? paper.issuerCode;
      const understood = formatSubmissionNumber({ ...paper, number, issuerCode: shownCode });
      return { value: { number, issuerCode }, understood };
    },
  };
}

/** The field for a province's code on a new paper, which is signed before it has a number. Empty, it keeps `paper`'s. */
export function issuerCodeField(language: Language, paper: Paper): FieldDefinition<string | undefined> {
  const { label, hint, error } = issuerCodeMessages[language];
  const typed = field.note({ label, hint: hint(getKindCode(paper)), maxChars: 100, width: "medium" });
  const readCode = (text: string): FieldResult<string> => {
    const found = findIssuerCode(text);
    const isWhole = found && /^[ ./…]*(?:Q[ĐD]|TTR)?[ .-]*$/u.test(found.rest);
    return isWhole && isProvincialIssuerCode(found.code) ? { value: found.code } : { error };
  };
  return field.when(
    paper.allianceId !== nationalAllianceId,
    field.ifEmpty(getIssuerCode(paper), field.refine(typed, readCode)),
  );
}
