import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type Fields } from "#functions/platform/forms/form.rules.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import { scoreRules } from "#schemas/catalogue/votes/score-rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoreLine } from "#schemas/nominations/scores.ts";
import type { Language } from "#schemas/primitives.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { sum } from "#schemas/values/sum.ts";
import { appraisedScoreField } from "../appraised-score.rules.ts";
import { criterionPointsField, toGivenPoints } from "../points-form.rules.ts";
import { scoreMessages } from "../scores.messages.ts";
import { formatPoints, sumScoreColumn, withGivenPoints } from "../scores.rules.ts";
import { scoreCorrectionMessages } from "./score-correction.messages.ts";
import type { ProposedScore } from "./score-correction.rules.ts";

type Scored = Pick<Nomination, "appraisedScore" | "scoreSheet">;

export type AskedScore = Pick<ProposedScore, "points" | "score">;

/** The criteria whose points make up the appraised score. Empty if it was given as one figure. */
function listAppraisedLines({ scoreSheet }: Scored): readonly ScoreLine[] {
  const lines = scoreSheet?.lines ?? [];
  return sumScoreColumn(lines, "appraised") === undefined ? [] : lines;
}

/** Asks for the score or, on a scale, for each criterion's points. */
export function correctScoreForm(language: Language, nomination: Scored) {
  const messages = scoreCorrectionMessages[language];
  const { errors } = scoreMessages[language];
  const lines = listAppraisedLines(nomination);
  const criteria: Fields = Object.fromEntries(
    lines.map(({ criterion: { id, name, most } }) => {
      const texts = {
        label: messages.criterion(name, most),
        missing: errors.missing(name),
        error: errors.most(name, most),
      };
      return [`points-${id}`, criterionPointsField(language, { ...texts, most })];
    }),
  );
  const score = appraisedScoreField(language, { label: messages.score, hint: messages.scoreHint });
  return defineForm(language, {
    ...criteria,
    score: field.when(lines.length === 0, score),
    reason: field.prose({ label: messages.reason, hint: messages.reasonHint, minChars: 5, maxChars: 500, rows: 3 }),
  });
}

/** The criteria start with their recorded points, so that only the slip is typed again. */
export const toRecordedInput = (language: Language, nomination: Scored): Record<string, string> =>
  Object.fromEntries(
    listAppraisedLines(nomination).map(({ criterion, appraised }) => [
      `points-${criterion.id}`,
      formatPoints(appraised?.points, language),
    ]),
  );

/** It starts empty, so that no score is confirmed unread. A scale's total may be any sum of points, also 8.5. */
export function confirmScoreForm(language: Language, nomination: Scored) {
  const { score, total, confirmHint: hint } = scoreCorrectionMessages[language];
  const error = scoreMessages[language].errors.appraised;
  return defineForm(language, {
    score:
      listAppraisedLines(nomination).length === 0
        ? appraisedScoreField(language, { label: score, hint })
        : criterionPointsField(language, { label: total, hint, error, most: scoreRules.totalPoints }),
  });
}

/** Reads the values of `correctScoreForm`. */
export function readAskedScore(nomination: Scored, values: { readonly score: number | undefined }): AskedScore {
  if (values.score !== undefined) return { score: values.score };

  const lines = listAppraisedLines(nomination);
  const given = toGivenPoints(values, lines);
  const changed = lines.flatMap(({ criterion: { id }, appraised }) => {
    const points = given.get(id)?.points;
    return points === undefined || points === appraised?.points ? [] : [[id, points] as const];
  });
  return {
    score: sum([...given.values()].map(({ points }) => points)),
    ...(changed.length > 0 && { points: Object.fromEntries(changed) }),
  };
}

export const isSameScore = (a: AskedScore, b: AskedScore): boolean =>
  a.score === b.score && canonicalJson(a.points ?? {}) === canonicalJson(b.points ?? {});

/** Two criteria may trade their points and leave the total as it is. */
export const changesScore = ({ appraisedScore }: Scored, { score, points }: AskedScore): boolean =>
  score !== appraisedScore || points !== undefined;

/** The form's error if it changes nothing, at its first field. */
export function refuseUnchanged(language: Language, nomination: Scored): Record<string, string> {
  const { unchanged, unchangedPoints } = scoreCorrectionMessages[language].errors;
  const [first] = listAppraisedLines(nomination);
  return first ? { [`points-${first.criterion.id}`]: unchangedPoints } : { score: unchanged };
}

/** A changed criterion takes the correction's reason, because its former one explained other points. */
export function applyCorrectedScore({ scoreSheet }: Scored, { score, points, reason }: ProposedScore): Scored {
  if (!scoreSheet || !points) return { appraisedScore: score };
  const given = new Map(Object.entries(points).map(([id, value]) => [id, { points: value, reason }]));
  return { appraisedScore: score, scoreSheet: withGivenPoints(scoreSheet, "appraised", given) };
}

/** Lists each criterion that a correction changes, with its former and its new points. */
export const listChangedPoints = (nomination: Scored, { points = {} }: AskedScore, language: Language) =>
  listAppraisedLines(nomination).flatMap(({ criterion: { id, name }, appraised }) => {
    const next = Object.entries(points).find(([changedId]) => changedId === id)?.[1];
    if (next === undefined) return [];
    const { change } = scoreCorrectionMessages[language];
    return { label: name, value: change(formatPoints(appraised?.points, language), formatFigure(next, language)) };
  });
