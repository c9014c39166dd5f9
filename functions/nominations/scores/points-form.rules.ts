import type { FieldDefinition, FieldTexts } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type Fields } from "#functions/platform/forms/form.rules.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import type { AwardedPoints, ScoreLine } from "#schemas/nominations/scores.ts";
import { type Language, pointStep } from "#schemas/primitives.ts";
import { scoreMessages } from "./scores.messages.ts";
import {
  maxScoreTextChars,
  minDifferenceNeedingReason,
  parsePoints,
  pointsField,
  type ScoreColumn,
} from "./scores.rules.ts";

type GivenColumn = Exclude<ScoreColumn, "self">;
type FormValues = Readonly<Record<string, unknown>>;

/** A field for whole or half points from 0 to `most`. */
export const criterionPointsField = (
  language: Language,
  options: FieldTexts & {
    readonly error: string;
    readonly most: number;
    readonly missing?: string;
  },
): FieldDefinition<number> => ({
  control: field.number({ ...options, of: pointsField }).control,
  read: (input, name) => {
    const text = input.get(name) ?? "";
    const value = parsePoints(text, options);
    if (value === "missing") return { error: options.missing ?? options.error, isEmpty: true };
    if (value === "most") return { error: options.error };

    const understood = formatFigure(value, language);
    return { value, ...(text.trim() !== understood && { understood }) };
  },
});

/** The cross-checker's or appraiser's fields: points and an optional reason per criterion. */
export function pointsFields(language: Language, lines: readonly ScoreLine[], column: GivenColumn): Fields {
  const { columns, errors, reason } = scoreMessages[language];
  return Object.fromEntries(
    lines.flatMap(({ criterion: { id, name, most } }): [string, FieldDefinition][] => [
      [
        `points-${id}`,
        criterionPointsField(language, {
          section: name,
          label: columns[column],
          most,
          missing: errors.missing(name),
          error: errors.most(name, most),
        }),
      ],
      [
        `reason-${id}`,
        field.optional(field.prose({ section: name, label: reason, maxChars: maxScoreTextChars.reason, rows: 2 })),
      ],
    ]),
  );
}

/** Collects the values of `pointsFields` by criterion. */
export const toGivenPoints = (values: FormValues, lines: readonly ScoreLine[]): ReadonlyMap<string, AwardedPoints> =>
  new Map(
    lines.flatMap(({ criterion: { id } }) => {
      const [points, reason] = [values[`points-${id}`], values[`reason-${id}`]];
      if (typeof points !== "number") return [];
      return [[id, { points, ...(typeof reason === "string" && { reason }) }] as const];
    }),
  );

/** A large difference from earlier points needs a reason, unless the appraiser follows the cross-checker. */
function needsReason({ criterion, self, checked }: ScoreLine, points: number, column: GivenColumn): boolean {
  const followsCrossChecker = column === "appraised" && checked?.points === points;
  if (followsCrossChecker) return false;

  const earlierScores = column === "checked" ? [self] : [self, checked];
  return earlierScores.some(
    (earlier) =>
      earlier?.points !== undefined && Math.abs(earlier.points - points) >= minDifferenceNeedingReason(criterion),
  );
}

export const listPointsNeedingReason = (line: ScoreLine, column: GivenColumn): number[] =>
  Array.from({ length: line.criterion.most / pointStep + 1 }, (_, steps) => steps * pointStep).filter((points) =>
    needsReason(line, points, column),
  );

/** Returns the errors for missing reasons. */
export function checkReasons(
  language: Language,
  values: FormValues,
  lines: readonly ScoreLine[],
  column: GivenColumn,
): Readonly<Record<string, string>> {
  const given = toGivenPoints(values, lines);
  const unexplained = lines.filter((line) => {
    const { points, reason } = given.get(line.criterion.id) ?? {};
    return points !== undefined && reason === undefined && needsReason(line, points, column);
  });
  return Object.fromEntries(
    unexplained.map(({ criterion: { id, name } }) => [
      `reason-${id}`,
      scoreMessages[language].errors.unexplained(name),
    ]),
  );
}

/** The cross-checker's form. It starts empty, so that no number is accepted unread. */
export const crossCheckForm = (language: Language, lines: readonly ScoreLine[]) =>
  defineForm(language, pointsFields(language, lines, "checked"), (values) =>
    checkReasons(language, values, lines, "checked"),
  );
