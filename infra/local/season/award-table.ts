import { type AwardCode, awardOf } from "../../../schemas/catalogue/awards.ts";
import type { GrantedFigures } from "../../../schemas/catalogue/granted-figures.ts";

/** One award as it was granted beside what the source says. */
export type Compared = {
  readonly award: AwardFigure["award"];
  readonly source: Totals;
  readonly granted: Totals;
  /** Granted and not in the source, or, below nought, the other way about. */
  readonly difference: Totals;
};

/** Compares award by award; one that only one side knows stands against nought. */
export const compare = (
  source: readonly AwardFigure[],
  granted: readonly AwardFigure[],
): Compared[] => {
  const awards = [...new Set([...source, ...granted].map(({ award }) => award))];
  return awards.map((award) => {
    const of = (rows: readonly AwardFigure[]) =>
      totalsOf(rows.filter((row) => row.award === award));
    const [wanted, given] = [of(source), of(granted)];
    return { award, source: wanted, granted: given, difference: minus(given, wanted) };
  });
};

/** Whether every award was granted exactly as often as in the source. */
export const isExact = (rows: readonly Compared[]): boolean =>
  rows.every(({ difference }) => difference.collectives === 0 && difference.individuals === 0);

const minus = (one: Totals, two: Totals): Totals => ({
  collectives: one.collectives - two.collectives,
  individuals: one.individuals - two.individuals,
});

/** The comparison as lines of text, with the sums in the last. */
export const awardTable = (rows: readonly Compared[]): string => {
  const sum = (side: "source" | "granted" | "difference") => totalsOf(rows.map((row) => row[side]));
  const all = { source: sum("source"), granted: sum("granted"), difference: sum("difference") };
  const lines = [
    ["award", "", "source", "", "", "granted", "", "difference"],
    ["", "", "collect.", "individ.", "", "collect.", "individ.", ""],
    ...rows.map((row) => cells(row.award, awardOf(row.award).name.vi, row)),
    cells("all", `${allOf(all.source)} in the source, ${allOf(all.granted)} granted`, all),
  ];
  const widths = (lines[0] ?? []).map((_, at) =>
    Math.max(...lines.map((line) => (line[at] ?? "").length)),
  );
  const drawn = lines.map((line) => line.map((cell, at) => padded(cell, at, widths)).join("  "));
  const rule = widths.map((width) => "─".repeat(width)).join("──");
  return [...drawn.slice(0, 2), rule, ...drawn.slice(2, -1), rule, ...drawn.slice(-1)]
    .map((line) => line.trimEnd())
    .join("\n");
};

type Sides = Pick<Compared, "source" | "granted" | "difference">;

const cells = (award: string, name: string, { source, granted, difference }: Sides): string[] => [
  award,
  name,
  String(source.collectives),
  String(source.individuals),
  "",
  String(granted.collectives),
  String(granted.individuals),
  inWords(difference),
];

const inWords = ({ collectives, individuals }: Totals): string =>
  collectives === 0 && individuals === 0
    ? "none"
    : `${signed(collectives)} / ${signed(individuals)}`;

const signed = (value: number): string => (value > 0 ? `+${value}` : String(value));

const padded = (cell: string, at: number, widths: readonly number[]): string => {
  const width = widths[at] ?? 0;
  return at < 2 || at === widths.length - 1 ? cell.padEnd(width) : cell.padStart(width);
};

/** How many of one award went to collectives and to individuals. */
export type AwardFigure = {
  readonly award: AwardCode;
  readonly collectives: number;
  readonly individuals: number;
};

/** A sum over awards. */
type Totals = { readonly collectives: number; readonly individuals: number };

/** What rows come to. */
export const totalsOf = (rows: readonly Totals[]): Totals =>
  rows.reduce<Totals>(
    (sum, row) => ({
      collectives: sum.collectives + row.collectives,
      individuals: sum.individuals + row.individuals,
    }),
    { collectives: 0, individuals: 0 },
  );

/** How many awards that is. */
export const allOf = ({ collectives, individuals }: Totals): number => collectives + individuals;

/** Why the rows of a source are not what it says that they come to; nothing when they are. */
export const slipsIn = ({ granted, totals }: Pick<GrantedFigures, "granted" | "totals">) => {
  const sum = totalsOf(granted);
  return (["collectives", "individuals"] as const).flatMap((kind) =>
    sum[kind] === totals[kind]
      ? []
      : [`the rows of the source add up to ${sum[kind]} ${kind}, and it says ${totals[kind]}`],
  );
};

/** The figures so many times; of a fraction, at least one of everything that was granted at all. */
export const scaled = (rows: readonly AwardFigure[], times: number): AwardFigure[] => {
  const often = (count: number) => (count === 0 ? 0 : Math.max(1, Math.round(count * times)));
  return rows.map(({ award, collectives, individuals }) => ({
    award,
    collectives: often(collectives),
    individuals: often(individuals),
  }));
};
