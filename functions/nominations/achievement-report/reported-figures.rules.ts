import {
  type MisleadingNumber,
  parseNumber,
  parseStoredFigure,
  reportNumberField,
  isMisleading,
} from "#functions/platform/pure/number-input.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { OutlineFigure, ReportOutline } from "#schemas/catalogue/documents/outline-parts.ts";
import { voteRules } from "#schemas/catalogue/votes/vote-rules.ts";
import type { ReportFigureInput, AchievementReportInput } from "#schemas/nominations/achievement-report.ts";
import type { DoubtfulFigure } from "#schemas/nominations/concern.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { isInForce } from "#schemas/values/dates.ts";
import type { WorkerCounts } from "#schemas/votes/session.ts";
import { findDoubtfulFigures } from "./figures.rules.ts";

/**
 * A report figure parsed as numbers, with money in millions of đồng. A value is undefined when it is blank or
 * unreadable.
 */
export type ReportedFigure = {
  readonly figure: OutlineFigure;
  readonly now: number | undefined;
  readonly before: number | undefined;
  /** Change from the previous year, in percent. */
  readonly change: number | undefined;
};

/** Parses the entered figures of a report outline as numbers. */
export const parseReportedFigures = (
  { figures }: ReportOutline,
  formInput: AchievementReportInput["figures"],
): readonly ReportedFigure[] =>
  figures.map((figure) => {
    const { now, before } = formInput[figure.key] ?? { now: "", before: "" };
    const parsed = {
      now: parseStoredFigure(now, figure),
      before: parseStoredFigure(before, figure),
    };
    return { figure, ...parsed, change: percentChange(parsed) };
  });

const percentChange = ({ now, before }: Pick<ReportedFigure, "before" | "now">) =>
  now === undefined || before === undefined || before <= 0 ? undefined : Math.round(((now - before) / before) * 100);

/**
 * Returns the figures to ask for an award on a given day. The share of women is asked only where it can decide the
 * ranking.
 */
export function selectFiguresToAsk(
  { figures }: ReportOutline,
  award: AwardCode,
  day: LocalDate,
): readonly OutlineFigure[] {
  const rule = voteRules.find((candidate) => isInForce(candidate, day));
  const decisive = getAward(award).perCluster && rule?.womenFirst !== undefined;
  return figures.filter(({ tieBreakHint }) => tieBreakHint === undefined || decisive);
}

/**
 * Returns a collective's number of workers and of women; undefined unless the report gives plausible values for both.
 */
export function parseWorkerCounts(formInput: AchievementReportInput["figures"]): WorkerCounts | undefined {
  const readCount = (key: string) => parseStoredFigure(formInput[key]?.now ?? "", { money: false });
  const [all, women] = [readCount("workers"), readCount("women")];
  return all === undefined || women === undefined || all < 1 || women > all || all > maxWorkers
    ? undefined
    : { all, women };
}

/** A larger number is treated as a typing mistake. */
const maxWorkers = 1_000_000;

/** A report figure that is not a number or is ambiguous. */
export type FigureProblem = {
  readonly field: string;
  readonly text: string;
  readonly misleading?: MisleadingNumber;
};

/** Finds the invalid or misleading figures that the officer must enter again. */
export const findUnreadableFigures = (
  { figures }: ReportOutline,
  formInput: AchievementReportInput["figures"],
): readonly FigureProblem[] =>
  figures.flatMap((figure) =>
    (["now", "before"] as const).flatMap((year): FigureProblem[] => {
      const text = formInput[figure.key]?.[year] ?? "";
      const field = figureFieldName(figure.key, year);
      const parsed = parseNumber(text, reportNumberField(figure));
      if (isMisleading(parsed)) return [{ field, text, misleading: parsed }];
      return parsed.kind === "invalid" ? [{ field, text }] : [];
    }),
  );

/**
 * Returns the report to store. A misleading input leaves the stored figure unchanged, so that no document prints a
 * guess.
 */
export function dropMisleadingFigures(
  { figures }: ReportOutline,
  formInput: AchievementReportInput,
  stored: AchievementReportInput,
): AchievementReportInput {
  const settled = figures.flatMap((figure) => {
    const input = formInput.figures[figure.key];
    if (!input) return [];
    const settle = (year: keyof ReportFigureInput) =>
      isMisleading(parseNumber(input[year], reportNumberField(figure)))
        ? (stored.figures[figure.key]?.[year] ?? "")
        : input[year];
    return [[figure.key, { now: settle("now"), before: settle("before") }] as const];
  });
  return { ...formInput, figures: { ...formInput.figures, ...Object.fromEntries(settled) } };
}

/** Returns the form field name for a figure in the report year or the year before. */
export const figureFieldName = (key: string, year: keyof ReportFigureInput): string =>
  year === "now" ? key : `${key}-before`;

/** A change by this factor in one year suggests a wrong unit. */
const suspiciousChangeFactor = 50;

/** Finds report figures that are valid numbers but implausible. */
export const findDoubtfulReportFigures = (
  outline: ReportOutline,
  formInput: AchievementReportInput["figures"],
): readonly DoubtfulFigure[] =>
  parseReportedFigures(outline, formInput).flatMap(({ figure, now = 0, before = 0 }): DoubtfulFigure[] => {
    const { now: text = "", before: earlier = "" } = formInput[figure.key] ?? {};
    const textDoubts = findDoubtfulFigures(`${text}; ${earlier}`);
    if (textDoubts.length > 0) return [...textDoubts];
    const written = `${figure.label.vi}: ${text}`;
    if (now > figure.maxValue) return [{ written, problem: { kind: "beyond" } }];
    if (figure.key === "women" && now > 0 && !parseWorkerCounts(formInput)) {
      return [{ written, problem: { kind: "no-share" } }];
    }
    const jumped = now > 0 && before > 0 && Math.max(now / before, before / now) >= suspiciousChangeFactor;
    return jumped ? [{ written: `${written} (năm trước ${earlier})`, problem: { kind: "jump" } }] : [];
  });
