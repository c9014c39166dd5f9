import { formatFigure, normaliseNumberInput } from "#functions/platform/pure/number-input.ts";
import type { ReportOutline, OutlineQuestion } from "#schemas/catalogue/documents/outline-parts.ts";
import type { AchievementReportInput } from "#schemas/nominations/achievement-report.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { type Bilingual, Prose } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isSameNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import type { ReportPart } from "./parts.rules.ts";
import { figureFieldName, parseReportedFigures, type ReportedFigure } from "./reported-figures.rules.ts";

type ReportSource = Pick<Nomination, "achievements" | "report">;

/**
 * Returns a nomination's report answers. For one entered as a single text or from a people list, that text is the
 * `achievements` answer.
 */
export const getReportAnswers = ({ achievements, report }: ReportSource, year: number): AchievementReportInput =>
  report ?? { year, texts: achievements === "" ? {} : { achievements }, figures: {} };

/** Parses the report form and merges it over the previous answers. Parts absent from the form are unchanged. */
export function parseReportForm(
  form: URLSearchParams,
  { questions, figures }: ReportOutline,
  before: AchievementReportInput,
): AchievementReportInput {
  const texts = questions.flatMap(({ key }) => {
    const text = form.get(key);
    return text === null ? [] : [[key, Prose.parse(text)] as const];
  });
  const numbers = figures.flatMap(({ key }) => {
    const now = form.get(figureFieldName(key, "now"));
    const earlier = form.get(figureFieldName(key, "before"));
    if (now === null && earlier === null) return [];
    return [[key, { now: cleanFigureInput(now), before: cleanFigureInput(earlier) }] as const];
  });
  return {
    ...before,
    texts: { ...before.texts, ...Object.fromEntries(texts) },
    figures: { ...before.figures, ...Object.fromEntries(numbers) },
  };
}

const cleanFigureInput = (text: string | null): string => normaliseNumberInput(text ?? "").slice(0, 60);

/**
 * Joins the ticked awards, confirmed (`award`), recorded (`recordedAward`) and declared (`earlierAwards`); undefined if
 * the form has no such field. A program may send all lines as one `earlierAwards`.
 */
export function parseEarlierAwards(form: URLSearchParams): string | undefined {
  const declared = form.getAll("earlierAwards");
  const known = [...form.getAll("award"), ...form.getAll("recordedAward")];
  return declared.length === 0 ? undefined : [...known, ...declared].join("\n");
}

/**
 * A nominee's awards that the registry knows, as lines of `earlierAwards`. Of the unconfirmed ones, an alliance
 * `recorded` those that came with a submission's answer.
 */
export type RegistryAwardLines = Readonly<Record<"confirmed" | "entered" | "recorded", readonly string[]>>;

/**
 * Composes the report answers into the single text that reviewers, voters and letters use. A lone `achievements` answer
 * gets no heading.
 */
export function composeAchievements(outline: ReportOutline, answers: AchievementReportInput): string {
  const answered = listAnsweredQuestions(outline, answers);
  const figures = figureLines(outline, answers);
  const [first, ...rest] = answered;
  if (first?.question.key === "achievements" && rest.length === 0 && figures.length === 0) {
    return first.text;
  }
  const parts = answered.map(({ question, text }) => `${question.heading}:\n${text}`);
  return [...parts, ...(figures.length > 0 ? [figures.join("\n")] : [])].join("\n\n");
}

export const listAnsweredQuestions = (
  { questions }: ReportOutline,
  { texts }: AchievementReportInput,
): readonly { readonly question: OutlineQuestion; readonly text: string }[] =>
  questions.flatMap((question) => {
    const text = texts[question.key] ?? "";
    return text === "" ? [] : [{ question, text }];
  });

function figureLines(outline: ReportOutline, { figures, year }: AchievementReportInput): readonly string[] {
  const lines = parseReportedFigures(outline, figures).flatMap((reported) => {
    if (reported.now === undefined) return [];
    const { label, unit } = reported.figure;
    const before =
      reported.before === undefined
        ? ""
        : ` (năm ${year - 1}: ${[formatFigure(reported.before, "vi"), formatFigureChange(reported)].filter(Boolean).join(", ")})`;
    return [`- ${label.vi}: ${formatFigure(reported.now, "vi")} ${unit.vi}${before}`];
  });
  return lines.length === 0 ? [] : [`Số liệu năm ${year}:`, ...lines];
}

/** Formats a figure's change in Vietnamese, such as `tăng 14 %`; empty when there is no year to compare with. */
export function formatFigureChange({ change }: Pick<ReportedFigure, "change">): string {
  if (change === undefined) return "";
  if (change === 0) return "không đổi";
  return change > 0 ? `tăng ${formatFigure(change, "vi")} %` : `giảm ${formatFigure(-change, "vi")} %`;
}

/** A required field of the achievement report that is still empty. */
export type MissingAnswer = {
  readonly part: ReportPart;
  readonly key: string;
  readonly label: Bilingual;
};

/** Returns the path where a missing answer is entered. The merit line's form otherwise leads to the final check. */
export const missingAnswerPath = (id: string, { part, key }: MissingAnswer): string =>
  `${routes.nominationDetails(id)}?part=${part}${part === "merit" ? "&next=report" : ""}#${key}`;

/** Returns the required questions and figures of a report that are unanswered. */
export const findMissingAnswers = (
  outline: ReportOutline,
  answers: AchievementReportInput,
): readonly MissingAnswer[] => [
  ...outline.questions.flatMap(({ key, required, ask }): MissingAnswer[] =>
    required && (answers.texts[key] ?? "") === "" ? [{ part: "text", key, label: ask }] : [],
  ),
  ...parseReportedFigures(outline, answers.figures).flatMap(({ figure, now }): MissingAnswer[] =>
    figure.required && now === undefined ? [{ part: "figures", key: figure.key, label: figure.label }] : [],
  ),
];

/**
 * Prefills unanswered fields from the same nominee's last report. A report of the same year (for another award)
 * supplies everything; an older one supplies only the `about` text and the previous year's figures.
 */
export function prefillFromLastReport(
  answers: AchievementReportInput,
  last: AchievementReportInput | undefined,
): AchievementReportInput {
  if (last === undefined) return answers;
  const { texts, figures } = last.year === answers.year ? last : carryForward(last, answers.year);
  return {
    ...answers,
    texts: { ...texts, ...answers.texts },
    figures: { ...figures, ...answers.figures },
  };
}

export function hasPrefilledAnswers(
  part: ReportPart,
  saved: AchievementReportInput,
  displayed: AchievementReportInput,
): boolean {
  const texts = Object.entries(displayed.texts).filter(([key]) => !(key in saved.texts));
  const figures = Object.entries(displayed.figures).filter(([key]) => !(key in saved.figures));
  if (part === "text") return texts.some(([, text]) => text !== "");
  return part === "figures" && figures.some(([, { now, before }]) => `${now}${before}` !== "");
}

const carryForward = ({ year, texts, figures }: AchievementReportInput, targetYear: number) => ({
  texts: texts["about"] ? { about: texts["about"] } : {},
  figures:
    year === targetYear - 1
      ? Object.fromEntries(Object.entries(figures).map(([key, figure]) => [key, { now: "", before: figure.now }]))
      : {},
});

/** Finds the newest report on the same nominee, up to `year`, among other nominations. */
export const findLastReport = (
  { id, nominee }: Pick<Nomination, "id" | "nominee">,
  year: number,
  others: readonly Nomination[],
): AchievementReportInput | undefined =>
  others
    .filter((other) => other.id !== id && other.nominee.kind === nominee.kind)
    .filter((other) => isSameNominee(other.nominee, nominee))
    .flatMap(({ report }) => (report && report.year <= year ? [report] : []))
    .toSorted((other, older) => older.year - other.year)
    .at(0);
