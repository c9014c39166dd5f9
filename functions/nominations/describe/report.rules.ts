import type { Outline, Question } from "../../../schemas/catalogue/outlines.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { type Bilingual, Prose } from "../../../schemas/primitives.ts";
import type { TypedReport } from "../../../schemas/typed-report.ts";
import { figureText, numberInput } from "../../platform/pure/typed-numbers.ts";
import type { Part } from "./parts.rules.ts";
import { figureField, reportedFigures, type ReportedFigure } from "./reported-figures.rules.ts";

type Written = Pick<Nomination, "achievements" | "report">;

/**
 * The answers of a nomination to its outline. One that was typed as a single text, or came by a list, has that
 * text as its achievements.
 */
export const answersOf = ({ achievements, report }: Written, year: number): TypedReport =>
  report ?? { year, texts: achievements === "" ? {} : { achievements }, figures: {} };

/** The answers that a form has, over those from before; a part that was not shown stays as it was. */
export const readAnswers = (
  form: URLSearchParams,
  { questions, figures }: Outline,
  before: TypedReport,
): TypedReport => {
  const texts = questions.flatMap(({ key }) => {
    const text = form.get(key);
    return text === null ? [] : [[key, Prose.parse(text)] as const];
  });
  const numbers = figures.flatMap(({ key }) => {
    const now = form.get(figureField(key, "now"));
    const earlier = form.get(figureField(key, "before"));
    if (now === null && earlier === null) return [];
    return [[key, { now: lineOf(now), before: lineOf(earlier) }] as const];
  });
  return {
    ...before,
    texts: { ...before.texts, ...Object.fromEntries(texts) },
    figures: { ...before.figures, ...Object.fromEntries(numbers) },
  };
};

const lineOf = (text: string | null): string => numberInput(text ?? "").slice(0, 60);

/** The earlier awards that a form has: those ticked of the register, and others below; nothing if it asks for none. */
export const readEarlierAwards = (form: URLSearchParams): string | undefined => {
  const others = form.get("earlierAwards");
  return others === null ? undefined : [...form.getAll("award"), others].join("\n");
};

/** What of a list of earlier awards the register knows, and what was typed besides. */
export const splitAwards = (earlierAwards: string, known: readonly string[]) => {
  const lines = earlierAwards.split("\n");
  return {
    ticked: known.filter((line) => lines.includes(line)),
    others: lines.filter((line) => !known.includes(line)).join("\n"),
  };
};

/** The answers as one text, which reviewers, voters and letters read. A single answer needs no heading. */
export const achievementsIn = (outline: Outline, answers: TypedReport): string => {
  const answered = answeredIn(outline, answers);
  const figures = figureLines(outline, answers);
  const [first, ...more] = answered;
  if (first?.question.key === "achievements" && more.length === 0 && figures.length === 0) {
    return first.text;
  }
  const parts = answered.map(({ question, text }) => `${question.heading}:\n${text}`);
  return [...parts, ...(figures.length > 0 ? [figures.join("\n")] : [])].join("\n\n");
};

/** The questions of an outline that have an answer. */
export const answeredIn = (
  { questions }: Outline,
  { texts }: TypedReport,
): readonly { readonly question: Question; readonly text: string }[] =>
  questions.flatMap((question) => {
    const text = texts[question.key] ?? "";
    return text === "" ? [] : [{ question, text }];
  });

const figureLines = (outline: Outline, { figures, year }: TypedReport): readonly string[] => {
  const lines = reportedFigures(outline, figures).flatMap((one) => {
    if (one.now === undefined) return [];
    const { label, unit } = one.figure;
    const before =
      one.before === undefined
        ? ""
        : ` (năm ${year - 1}: ${[figureText(one.before, "vi"), changeInWords(one)].filter(Boolean).join(", ")})`;
    return [`- ${label.vi}: ${figureText(one.now, "vi")} ${unit.vi}${before}`];
  });
  return lines.length === 0 ? [] : [`Số liệu năm ${year}:`, ...lines];
};

/** `tăng 14 %`, as papers say it; nothing where there is no year to compare with. */
export const changeInWords = ({ change }: Pick<ReportedFigure, "change">): string => {
  if (change === undefined) return "";
  if (change === 0) return "không đổi";
  return change > 0 ? `tăng ${figureText(change, "vi")} %` : `giảm ${figureText(-change, "vi")} %`;
};

/** A field that must be filled before a report is one. */
export type MissingAnswer = {
  readonly part: Part;
  readonly key: string;
  readonly label: Bilingual;
};

/** Where it is filled, below the page of the nomination. */
export const answerPlace = ({ part, key }: MissingAnswer): string => `details?part=${part}#${key}`;

/** What a report must still say. */
export const missingAnswers = (
  outline: Outline,
  answers: TypedReport,
): readonly MissingAnswer[] => [
  ...outline.questions.flatMap(({ key, required, ask }): MissingAnswer[] =>
    required && (answers.texts[key] ?? "") === "" ? [{ part: "text", key, label: ask }] : [],
  ),
  ...reportedFigures(outline, answers.figures).flatMap(({ figure, now }): MissingAnswer[] =>
    figure.required && now === undefined
      ? [{ part: "figures", key: figure.key, label: figure.label }]
      : [],
  ),
];

/**
 * The answers with what the last report of the same nominee knows already, where nothing was typed yet: all of it
 * from one of the same year, for another award; else who it is, and the figures of the year before.
 */
export const withLastReport = (
  answers: TypedReport,
  last: TypedReport | undefined,
): TypedReport => {
  if (last === undefined) return answers;
  const { texts, figures } = last.year === answers.year ? last : aYearOn(last, answers.year);
  return {
    ...answers,
    texts: { ...texts, ...answers.texts },
    figures: { ...figures, ...answers.figures },
  };
};

/** Whether a page shows something that was not typed for this nomination. */
export const isCarried = (part: Part, own: TypedReport, shown: TypedReport): boolean => {
  const texts = Object.entries(shown.texts).filter(([key]) => !(key in own.texts));
  const figures = Object.entries(shown.figures).filter(([key]) => !(key in own.figures));
  if (part === "text") return texts.some(([, text]) => text !== "");
  return part === "figures" && figures.some(([, { now, before }]) => `${now}${before}` !== "");
};

const aYearOn = ({ year, texts, figures }: TypedReport, now: number) => ({
  texts: texts["about"] ? { about: texts["about"] } : {},
  figures:
    year === now - 1
      ? Object.fromEntries(
          Object.entries(figures).map(([key, figure]) => [key, { now: "", before: figure.now }]),
        )
      : {},
});

/** The newest report of the same nominee, in another nomination. */
export const lastReport = (
  { id, nominee }: Pick<Nomination, "id" | "nominee">,
  year: number,
  others: readonly Nomination[],
): TypedReport | undefined =>
  others
    .filter((one) => one.id !== id && one.nominee.kind === nominee.kind)
    .filter((one) => one.nominee.name === nominee.name)
    .flatMap(({ report }) => (report && report.year <= year ? [report] : []))
    .toSorted((one, two) => two.year - one.year)
    .at(0);
