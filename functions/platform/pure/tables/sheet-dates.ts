import type { TableCell } from "#schemas/documents/table.ts";
import { LocalDate } from "#schemas/primitives.ts";

const dateParts = /\d+|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec/giu;

/** Day zero of spreadsheet date serial numbers. */
const spreadsheetEpochMs = Date.UTC(1899, 11, 30);

/**
 * Returns the day that a date cell holds, whatever order its format shows. A number from 1954 to 2173 is a date that
 * lost its format; a smaller one may be a year.
 */
export function readStoredDay(cell: TableCell | undefined): string | undefined {
  // A cell that shows only "12/2026" or "tháng 12 năm 2026" names no day.
  if (typeof cell === "object")
    return cell.kind === "date" && (cell.text.match(dateParts) ?? []).length > 2 ? cell.day : undefined;
  return typeof cell === "number" && cell >= 20_000 && cell < 100_000
    ? new Date(spreadsheetEpochMs + Math.floor(cell) * 86_400_000).toISOString().slice(0, 10)
    : undefined;
}

const dayFirst = /^(?:ngày )?(\d{1,2}) ?(?:[/.-]|tháng) ?(\d{1,2}) ?(?:[/.-]|năm) ?(\d{4})$/iu;
const yearFirst = /^(\d{4})[/.-](\d{1,2})[/.-](\d{1,2})$/u;

/**
 * Parses a date written day first (`31/12/2026`, `ngày 31 tháng 12 năm 2026`) or year first. Returns undefined for
 * anything else.
 */
export function parseSheetDate(text: string): LocalDate | undefined {
  const date = text.replace(/[T ]0?0:00(?::00)?$/u, "");
  const [year, month = "", day = ""] =
    dayFirst.exec(date)?.slice(1).toReversed() ?? yearFirst.exec(date)?.slice(1) ?? [];
  return LocalDate.safeParse(`${year}-${pad2(month)}-${pad2(day)}`).data;
}

/** Returns the date with its first two numbers exchanged, if that is another valid date. */
export function parseMonthFirst(text: string): LocalDate | undefined {
  const swapped = parseSheetDate(text.replace(/^(\d{1,2})([/.-])(\d{1,2})/u, "$3$2$1"));
  return swapped === parseSheetDate(text) ? undefined : swapped;
}

const pad2 = (digits: string) => digits.padStart(2, "0");
