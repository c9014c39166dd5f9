import type { FieldDefinition, FieldTexts } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { formatFigure, parseNumber } from "#functions/platform/pure/number-input.ts";
import { type Language, Score } from "#schemas/primitives.ts";
import { scoreMessages } from "./scores.messages.ts";
import { pointsField } from "./scores.rules.ts";

/** Below this, a half point is a slip: 8,5 is typed for 85. */
const minScoreWithHalf = 10;

/** A field for an appraisal's total, in whole or half points. */
export function appraisedScoreField(language: Language, texts: FieldTexts): FieldDefinition<number> {
  const error = scoreMessages[language].errors.appraised;
  return {
    control: field.number({ ...texts, of: pointsField }).control,
    read: (input, name) => {
      const text = input.get(name) ?? "";
      const parsed = parseNumber(text, pointsField);
      if (parsed.kind === "empty") return { error, isEmpty: true };
      if (parsed.kind !== "number" || !isPlausibleScore(parsed.value)) return { error };

      const value = Math.abs(parsed.value);
      const understood = formatFigure(value, language);
      return { value, ...(text.trim() !== understood && { understood }) };
    },
  };
}

function isPlausibleScore(score: number): boolean {
  return Score.safeParse(score).success && (Number.isInteger(score) || score >= minScoreWithHalf);
}
