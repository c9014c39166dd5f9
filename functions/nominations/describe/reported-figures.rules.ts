import { type AwardCode, awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Figure, Outline } from "../../../schemas/catalogue/outlines.ts";
import { voteRules } from "../../../schemas/catalogue/vote-rules.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Workers } from "../../../schemas/session.ts";
import type { TypedFigure, TypedReport } from "../../../schemas/typed-report.ts";
import { inForce } from "../../../schemas/values/dates.ts";
import {
  type AmbiguousNumber,
  parseNumber,
  readNumber,
  reportField,
} from "../../platform/pure/typed-numbers.ts";
import { type DoubtfulFigure, doubtfulFigures } from "./figures.rules.ts";

/** A figure of a report as numbers; money in millions of đồng. Undefined where nothing readable stands. */
export type ReportedFigure = {
  readonly figure: Figure;
  readonly now: number | undefined;
  readonly before: number | undefined;
  /** Percent by which it changed. */
  readonly change: number | undefined;
};

/** The figures of an outline, with what was typed read as numbers. */
export const reportedFigures = (
  { figures }: Outline,
  typed: TypedReport["figures"],
): readonly ReportedFigure[] =>
  figures.map((figure) => {
    const { now, before } = typed[figure.key] ?? { now: "", before: "" };
    const read = { now: readNumber(now, figure), before: readNumber(before, figure) };
    return { figure, ...read, change: changeOf(read) };
  });

const changeOf = ({ now, before }: Pick<ReportedFigure, "before" | "now">) =>
  now === undefined || before === undefined || before <= 0
    ? undefined
    : Math.round(((now - before) / before) * 100);

/** The figures that are asked for an award on a day: the share of women only where it can decide about a place. */
export const figuresAsked = (
  { figures }: Outline,
  award: AwardCode,
  day: LocalDate,
): readonly Figure[] => {
  const rule = voteRules.find((one) => inForce(one, day));
  const decisive = awardOf(award).perCluster && rule?.womenFirst !== undefined;
  return figures.filter(({ decides }) => decides === undefined || decisive);
};

/** How many work for a collective and how many of them are women; nothing where its report does not say both. */
export const workersIn = (typed: TypedReport["figures"]): Workers | undefined => {
  const read = (key: string) => readNumber(typed[key]?.now ?? "", { money: false });
  const [all, women] = [read("workers"), read("women")];
  return all === undefined || women === undefined || all < 1 || women > all || all > mostWorkers
    ? undefined
    : { all, women };
};

/** Whoever types more has typed something else. */
const mostWorkers = 1_000_000;

/** A figure that is no number, or has two meanings. */
export type FigureProblem = {
  readonly field: string;
  readonly text: string;
  readonly ambiguous?: AmbiguousNumber;
};

/** The figures that the officer has to type again. */
export const unreadableFigures = (
  { figures }: Outline,
  typed: TypedReport["figures"],
): readonly FigureProblem[] =>
  figures.flatMap((figure) =>
    (["now", "before"] as const).flatMap((year): FigureProblem[] => {
      const text = typed[figure.key]?.[year] ?? "";
      const field = figureField(figure.key, year);
      const read = parseNumber(text, reportField(figure));
      if (read.kind === "ambiguous") return [{ field, text, ambiguous: read }];
      return read.kind === "invalid" ? [{ field, text }] : [];
    }),
  );

/** The report to store. An ambiguous input leaves the stored figure as it is, so no paper prints a guess. */
export const withoutAmbiguous = (
  { figures }: Outline,
  typed: TypedReport,
  stored: TypedReport,
): TypedReport => {
  const settled = figures.flatMap((figure) => {
    const input = typed.figures[figure.key];
    if (!input) return [];
    const settle = (year: keyof TypedFigure) =>
      parseNumber(input[year], reportField(figure)).kind === "ambiguous"
        ? (stored.figures[figure.key]?.[year] ?? "")
        : input[year];
    return [[figure.key, { now: settle("now"), before: settle("before") }] as const];
  });
  return { ...typed, figures: { ...typed.figures, ...Object.fromEntries(settled) } };
};

/** The name of the field for a figure of a year. */
export const figureField = (key: string, year: keyof TypedFigure): string =>
  year === "now" ? key : `${key}-before`;

/** So many times more or less than the year before is rather another unit than another year. */
const jump = 50;

/** Figures that are numbers, but hardly those that were meant. */
export const doubtfulReport = (
  outline: Outline,
  typed: TypedReport["figures"],
): readonly DoubtfulFigure[] =>
  reportedFigures(outline, typed).flatMap(({ figure, now = 0, before = 0 }): DoubtfulFigure[] => {
    const { now: text = "", before: earlier = "" } = typed[figure.key] ?? {};
    const small = doubtfulFigures(`${text}; ${earlier}`);
    if (small.length > 0) return [...small];
    const written = `${figure.label.vi}: ${text}`;
    if (now > figure.most) return [{ written, problem: { kind: "beyond" } }];
    if (figure.key === "women" && now > 0 && !workersIn(typed)) {
      return [{ written, problem: { kind: "no-share" } }];
    }
    const jumped = now > 0 && before > 0 && Math.max(now / before, before / now) >= jump;
    return jumped
      ? [{ written: `${written} (năm trước ${earlier})`, problem: { kind: "jump" } }]
      : [];
  });
