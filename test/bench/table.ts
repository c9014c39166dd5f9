import { isMissedCount, isWithinTarget, type Figure } from "./support/figure.ts";

const headers = ["subject", "figure", "value", "unit", "aim", "within"] as const;

/** Formats the headline figures, then every figure that misses its target. `unmeasured` names the subjects that failed. */
export function formatReport(figures: readonly Figure[], unmeasured: readonly string[]): string {
  const headlines = figures.filter(({ isHeadline }) => isHeadline);
  const misses = figures.filter((figure) => isWithinTarget(figure) === false);
  const counts = misses.filter(isMissedCount).length;
  const shortfalls = [
    ...(unmeasured.length > 0 ? [`Could not be measured, which fails the run: ${unmeasured.join(", ")}.`] : []),
    ...(misses.length > 0
      ? [`Missed targets: ${misses.length}. Counts among them, which fail the run: ${counts}.`]
      : []),
  ];
  return [
    ...(headlines.length > 0 ? [formatTable(headlines)] : []),
    ...(shortfalls.length > 0 ? shortfalls : ["Every target is met."]),
    ...(misses.length > 0 ? [formatTable(misses)] : []),
    `--json prints all ${figures.length} figures.`,
  ].join("\n\n");
}

/** Names each subject once. */
const formatTable = (figures: readonly Figure[]): string => {
  const rows = figures.map((figure, at) => [
    figures[at - 1]?.subject === figure.subject ? "" : figure.subject,
    figure.figure,
    formatValue(figure.value),
    figure.unit,
    figure.aim === undefined ? "" : `≤ ${figure.aim}`,
    messages[String(isWithinTarget(figure))] ?? "",
  ]);
  const all = [[...headers], ...rows];
  const widths = headers.map((_, at) => Math.max(...all.map((row) => (row[at] ?? "").length)));
  const line = (row: readonly string[]) =>
    row
      .map((cell, at) => {
        const width = widths[at] ?? 0;
        return headers[at] === "value" ? cell.padStart(width) : cell.padEnd(width);
      })
      .join("  ")
      .trimEnd();
  const rule = widths.map((width) => "─".repeat(width)).join("  ");
  return [line(headers), rule, ...rows.map(line)].join("\n");
};

const messages: Readonly<Record<string, string>> = { true: "yes", false: "no" };

/** Three significant digits, or a whole number from 100 up. */
const formatValue = (value: number): string =>
  Number.isInteger(value) || value >= 100 ? value.toFixed(0) : value.toPrecision(3);
