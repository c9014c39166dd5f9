import type { FieldDefinition, FieldTexts } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { parseDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatSubmissionNumber, getSubmissionCode } from "./province-submission.rules.ts";
import { getSubmissionMessages } from "./submission.messages.ts";

const maxNumber = 99_999;

/**
 * The field for a paper's number, in a form that also has its `date`. It has no numeric keyboard, on which a phone
 * could not type `47a`.
 */
export function paperNumberField(
  texts: FieldTexts & { readonly error: string },
  paper: Parameters<typeof getSubmissionCode>[0],
): FieldDefinition<DecisionNumber> {
  const typed = field.note({ ...texts, maxChars: 100, width: "short" });
  return {
    control: typed.control,
    read: (input, name, language) => {
      const text = typed.read(input, name, language);
      if ("error" in text) return text;

      const { number, year } = parseDecisionNumber(text.value, [getSubmissionCode(paper)]);
      if (number === undefined || Number.parseInt(String(number), 10) > maxNumber) return { error: texts.error };

      const date = field.date(texts).read(input, "date", language);
      if (year !== undefined && "value" in date && yearOf(date.value) !== year)
        return { error: getSubmissionMessages(language).prepare.otherYear(year) };
      return { value: number, understood: formatSubmissionNumber({ ...paper, number }) };
    },
  };
}
