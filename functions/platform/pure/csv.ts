import type { Sheet, SheetCell, SheetDay } from "../../../schemas/papers/workbook.ts";
import { shortDate } from "../../../schemas/values/dates.ts";

/**
 * A text that no spreadsheet takes for a formula. The apostrophe goes on guarding where the sheet is saved as CSV
 * and opened by another program.
 */
export const guarded = (text: string): string =>
  /^[\s\uFEFF]*[=+\-@＝＋－＠]|^[\t\r\n]/u.test(text) ? `'${text}` : text;

/**
 * A table as CSV (RFC 4180), for programs: one row of heads, then the rows, and what there is to know of it at the
 * end. The mark at its beginning lets spreadsheets read Vietnamese.
 */
export const csvOf = (
  { columns, rows }: Pick<Sheet, "columns" | "rows">,
  more: readonly string[] = [],
) =>
  `\uFEFF${[columns, ...rows, ...more.map((line) => [line])]
    .map((cells) => `${cells.map(csvCell).join(",")}\r\n`)
    .join("")}`;

const csvCell = (cell: SheetCell | SheetDay): string => {
  if (cell === null) return "";
  if (typeof cell === "object") return shortDate(cell.day);
  if (typeof cell === "number") return String(cell);
  const text = guarded(cell);
  return /[",\r\n]/u.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
};
