import type { Sheet } from "#schemas/documents/workbook.ts";
import { sum } from "#schemas/values/sum.ts";

// Widths are in digits of the 11-point font. A4 holds about 140 of them in landscape.
export const portraitWidth = 95;
/** This many fill a landscape page at `minScalePercent`, which prints 7.7 points. */
const maxPageWidth = 200;
const minScalePercent = 70;
const maxColumnWidth = 60;
const minColumnWidth = 7;
/** Narrower text would break inside its words. */
const minWrappedWidth = 12;
const padding = 2;

type SheetLayout = {
  readonly widths: readonly number[];
  readonly orientation: "landscape" | "portrait";
  /** Set if the sheet has too many columns for one page's width, and continues on further pages. */
  readonly scalePercent?: number;
};

/** Narrows the widest columns, whose text then wraps, until the sheet prints legibly on A4. */
export function layoutSheet({ columns, rows }: Sheet): SheetLayout {
  const needs = columns.map((title, index) => ({ title: title.length + padding, ...measureColumn(rows, index) }));
  const widthsWithin = (limit: number): number[] =>
    needs.map(({ title, text, figure }) =>
      // A title may take several lines, so it claims less than the cells do.
      Math.max(minColumnWidth, figure, Math.min(text, limit), Math.min(title, Math.ceil(limit * 0.6))),
    );
  let limit = maxColumnWidth;
  while (limit > minWrappedWidth && sum(widthsWithin(limit)) > maxPageWidth) limit -= 1;
  const widths = widthsWithin(limit);
  return {
    widths,
    orientation: sum(widths) > portraitWidth ? "landscape" : "portrait",
    ...(sum(widths) > maxPageWidth && { scalePercent: minScalePercent }),
  };
}

/** A number or a date cannot wrap: it would print as `###`. */
function measureColumn(rows: Sheet["rows"], index: number): { readonly text: number; readonly figure: number } {
  let [text, figure] = [0, 0];
  for (const row of rows) {
    const cell = row[index] ?? "";
    if (typeof cell === "string") text = Math.max(text, cell.length);
    else figure = Math.max(figure, String(typeof cell === "number" ? cell : cell.day).length);
  }
  return { text: text + padding, figure: figure + padding };
}

const lineHeightPoints = 15;
/** Excel's limit. */
const maxRowPoints = 409;
/** In digits. Other characters are counted as one, which is a little more than they take. */
const capitalWidth = 1.45;

/** Returns a height in points that shows all of a row's wrapped text. */
export function estimateRowHeight(cells: Sheet["rows"][number], widths: readonly number[]): number {
  const lines = cells.map((cell, index) =>
    typeof cell === "string"
      ? sum(cell.split("\n").map((text) => countLines(text, (widths[index] ?? minColumnWidth) - 0.5)))
      : 1,
  );
  return Math.min(maxRowPoints, Math.max(1, ...lines) * lineHeightPoints);
}

function countLines(text: string, width: number): number {
  if (text.length * capitalWidth <= width) return 1;
  let [lines, used] = [1, 0];
  for (const word of text.split(" ")) {
    const length = word.length + (word.match(/\p{Lu}/gu)?.length ?? 0) * (capitalWidth - 1);
    if (used > 0 && used + length > width) [lines, used] = [lines + 1, 0];
    // A word that is longer than the line is broken. A space is half a digit wide.
    lines += Math.floor(length / width);
    used += (length % width) + 0.5;
  }
  return lines;
}
