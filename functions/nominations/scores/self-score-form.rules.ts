import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type FieldInput, type Fields } from "#functions/platform/forms/form.rules.ts";
import { formatFigureForInput } from "#functions/platform/pure/number-input.ts";
import type { ScoringScale } from "#schemas/nominations/scale.ts";
import type { ScoreSheet } from "#schemas/nominations/scores.ts";
import type { Language } from "#schemas/primitives.ts";
import { scoreMessages } from "./scores.messages.ts";
import { maxScoreTextChars, pointsField } from "./scores.rules.ts";

/** The form on which a unit scores itself: three fields per criterion. */
export function selfScoreForm(language: Language, { criteria }: Pick<ScoringScale, "criteria">) {
  const messages = scoreMessages[language];
  const fields = criteria.flatMap(({ id, name: section, unit, source, most }) =>
    Object.entries({
      [`reached-${id}`]: field.optional(
        field.line({
          section,
          label: messages.reached,
          hint: messages.unit(unit),
          maxChars: maxScoreTextChars.reached,
        }),
      ),
      [`points-${id}`]: field.number({
        section,
        label: messages.ownPoints,
        of: pointsField,
        min: 0,
        max: most,
      }),
      [`evidence-${id}`]: field.optional(
        field.prose({
          section,
          label: messages.evidence,
          hint: messages.source(source),
          maxChars: maxScoreTextChars.evidence,
          rows: 2,
        }),
      ),
    } satisfies Fields),
  );
  return defineForm<Fields>(language, Object.fromEntries(fields));
}

export const toSelfScoreTexts = (sheet: ScoreSheet | undefined): FieldInput =>
  Object.fromEntries(
    (sheet?.lines ?? []).flatMap(({ criterion: { id }, self }) => [
      [`reached-${id}`, self.reached],
      [`points-${id}`, self.points === undefined ? "" : formatFigureForInput(self.points, pointsField)],
      [`evidence-${id}`, self.evidence],
    ]),
  );

/** Returns the saved points that the scale, which may have changed since, still allows. */
export const listSavedPoints = (
  sheet: ScoreSheet | undefined,
  { criteria }: Pick<ScoringScale, "criteria">,
): number[] =>
  criteria.flatMap(({ id, most }) => {
    const points = sheet?.lines.find(({ criterion }) => criterion.id === id)?.self.points;
    return points !== undefined && points <= most ? [points] : [];
  });

/** Returns what was typed for each criterion that the scale no longer has. */
export const listDroppedInput = (input: URLSearchParams, { criteria }: Pick<ScoringScale, "criteria">): string[] =>
  [...new Set(input.keys())]
    .flatMap((name) => /^points-(.+)$/u.exec(name)?.[1] ?? [])
    .filter((id) => !criteria.some((criterion) => criterion.id === id))
    .map((id) =>
      ["reached", "points", "evidence"]
        .map((part) => input.get(`${part}-${id}`))
        .filter(Boolean)
        .join("; "),
    )
    .filter((text) => text !== "");
