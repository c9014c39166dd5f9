import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { PublishedAwardCounts } from "#schemas/catalogue/reports/published-award-counts.ts";

/** One award's counts in the simulated season beside the published figures. */
export type AwardComparison = {
  readonly award: AwardFigure["award"];
  readonly source: Totals;
  readonly granted: Totals;
  /** Granted minus source. */
  readonly difference: Totals;
};

/** Compares the granted counts with the source, per award. An award missing on one side counts as zero. */
export function compareAwards(source: readonly AwardFigure[], granted: readonly AwardFigure[]): AwardComparison[] {
  const awards = [...new Set([...source, ...granted].map(({ award }) => award))];
  return awards.map((award) => {
    const totalsIn = (rows: readonly AwardFigure[]) => sumTotals(rows.filter((row) => row.award === award));
    const [expected, actual] = [totalsIn(source), totalsIn(granted)];
    return { award, source: expected, granted: actual, difference: subtract(actual, expected) };
  });
}

/** Whether every award was granted exactly as often as in the source. */
export const matchesSource = (rows: readonly AwardComparison[]): boolean =>
  rows.every(({ difference }) => difference.collectives === 0 && difference.individuals === 0);

const subtract = (a: Totals, b: Totals): Totals => ({
  collectives: a.collectives - b.collectives,
  individuals: a.individuals - b.individuals,
});

export function formatAwardTable(rows: readonly AwardComparison[]): string {
  const sum = (side: "source" | "granted" | "difference") => sumTotals(rows.map((row) => row[side]));
  const all = { source: sum("source"), granted: sum("granted"), difference: sum("difference") };
  const lines = [
    ["award", "", "source", "", "", "granted", "", "difference"],
    ["", "", "collect.", "individ.", "", "collect.", "individ.", ""],
    ...rows.map((row) => cells(row.award, getAward(row.award).name.vi, row)),
    cells("all", `${countAwardees(all.source)} in the source, ${countAwardees(all.granted)} granted`, all),
  ];
  const widths = (lines[0] ?? []).map((_, column) => Math.max(...lines.map((line) => (line[column] ?? "").length)));
  const formatted = lines.map((line) => line.map((cell, column) => padCell(cell, column, widths)).join("  "));
  const rule = widths.map((width) => "─".repeat(width)).join("──");
  return [...formatted.slice(0, 2), rule, ...formatted.slice(2, -1), rule, ...formatted.slice(-1)]
    .map((line) => line.trimEnd())
    .join("\n");
}

type Sides = Pick<AwardComparison, "source" | "granted" | "difference">;

const cells = (award: string, name: string, { source, granted, difference }: Sides): string[] => [
  award,
  name,
  String(source.collectives),
  String(source.individuals),
  "",
  String(granted.collectives),
  String(granted.individuals),
  formatDifference(difference),
];

const formatDifference = ({ collectives, individuals }: Totals): string =>
  collectives === 0 && individuals === 0 ? "none" : `${withSign(collectives)} / ${withSign(individuals)}`;

const withSign = (value: number): string => (value > 0 ? `+${value}` : String(value));

function padCell(cell: string, column: number, widths: readonly number[]): string {
  const width = widths[column] ?? 0;
  return column < 2 || column === widths.length - 1 ? cell.padEnd(width) : cell.padStart(width);
}

/** The number of collectives and individuals that received one award. */
export type AwardFigure = {
  readonly award: AwardCode;
  readonly collectives: number;
  readonly individuals: number;
};

type Totals = { readonly collectives: number; readonly individuals: number };

/** Sums the collectives and individuals of several rows. */
export const sumTotals = (rows: readonly Totals[]): Totals =>
  rows.reduce<Totals>(
    (sum, row) => ({
      collectives: sum.collectives + row.collectives,
      individuals: sum.individuals + row.individuals,
    }),
    { collectives: 0, individuals: 0 },
  );

/** Returns the number of collectives plus individuals. */
export const countAwardees = ({ collectives, individuals }: Totals): number => collectives + individuals;

/** Returns a message for each of the source's stated totals that differs from the sum of its rows. */
export function findTotalMismatches({ granted, totals }: Pick<PublishedAwardCounts, "granted" | "totals">) {
  const sum = sumTotals(granted);
  return (["collectives", "individuals"] as const).flatMap((kind) =>
    sum[kind] === totals[kind]
      ? []
      : [`the rows of the source add up to ${sum[kind]} ${kind}, and it says ${totals[kind]}`],
  );
}

/** Multiplies the counts by `scale`, rounding. A non-zero count stays at least one. */
export function scaleFigures(rows: readonly AwardFigure[], scale: number): AwardFigure[] {
  const scaleCount = (count: number) => (count === 0 ? 0 : Math.max(1, Math.round(count * scale)));
  return rows.map(({ award, collectives, individuals }) => ({
    award,
    collectives: scaleCount(collectives),
    individuals: scaleCount(individuals),
  }));
}
