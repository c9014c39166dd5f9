import type { Sheet, SheetCell, SheetDay } from "#schemas/documents/workbook.ts";
import { formatShortDate } from "#schemas/values/dates.ts";

/**
 * Prefixes an apostrophe to text that a spreadsheet would run as a formula (CSV injection). It still protects if the
 * sheet is saved as CSV and opened in another program.
 */
export const escapeFormula = (text: string): string =>
  /^[\s\uFEFF]*[=+\-@＝＋－＠]|^[\t\r\n]/u.test(text) ? `'${text}` : text;

/**
 * Serialises a table as CSV (RFC 4180): the header row, the data rows, then one line per note. The byte order mark lets
 * spreadsheets read Vietnamese.
 */
export const formatCsv = ({ columns, rows }: Pick<Sheet, "columns" | "rows">, notes: readonly string[] = []) =>
  `\uFEFF${[columns, ...rows, ...notes.map((line) => [line])].map(formatCsvRow).join("")}`;

export const formatCsvRow = (cells: Sheet["rows"][number]): string => `${cells.map(formatCsvCell).join(",")}\r\n`;

function formatCsvCell(cell: SheetCell | SheetDay): string {
  if (cell === null) return "";
  if (typeof cell === "object") return formatShortDate(cell.day);
  if (typeof cell === "number") return String(cell);
  const text = escapeFormula(cell);
  return /[",\r\n]/u.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
