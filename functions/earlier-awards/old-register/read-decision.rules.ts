import { parseMonthFirst, parseSheetDate } from "#functions/platform/pure/tables/sheet-dates.ts";
import type { WrittenAward } from "#schemas/earlier-awards/award-list.ts";
import type { LocalDate } from "#schemas/primitives.ts";

export type DecisionProblem =
  | "date"
  | "date-order"
  | "no-date"
  | "no-number"
  | "number"
  | "submission"
  | "swapped-date"
  | "two-dates";

/** `code` is the end of the number, such as `QĐ-UBND`. It and `issuer` are empty if the row has none. */
export type WrittenDecision = {
  readonly number: string;
  readonly code: string;
  readonly date: LocalDate;
  readonly issuer: string;
};

type DecisionCells = Pick<WrittenAward, "date" | "issuer" | "number" | "sheet">;

const writtenDate = /(?<![\d/])(?:\d{1,2} ?(?:[/.-]|tháng) ?\d{1,2} ?(?:[/.-]|năm) ?\d{4}|\d{4}-\d\d-\d\d)(?![\d/])/giu;
const shortYearDate = /(?<![\d/])\d{1,2}[/.-]\d{1,2}(?:[/.-]\d{1,3})?(?![\d/])/u;
const dateLead = /(?<!\p{L})(?:(?:ký|ban hành) )?ng[àa]y(?!\p{L}):?/giu;
const numberLead = /^(?:(?:quyết định|quyet dinh|q[đd]|số|so)(?!\p{L})[\s.:]*)+/iu;
const punctuationAtEnds = /^[\s,;.:()–-]+|[\s,;.:()–-]+$/gu;
const decisionNumber =
  /^(?<number>\d{1,6}[a-z]?(?:\/\d{4})?(?:(?: ?\/ ?|[ -](?=Q[ĐD]))(?<code>\p{L}[\p{L}\d&]*(?:(?: ?[-–/] ?|\.)\p{L}[\p{L}\d&]*)*))?)(?:[\s,;()–-]+của (?<issuer>\D+))?$/iu;

function splitDates(cell: string): string[] {
  const dates = cell.match(writtenDate) ?? [];
  return dates.length > 1 ? dates : [cell.replace(dateLead, "").replaceAll(punctuationAtEnds, "")];
}

/** Lists the dates of a row as they are written. A cell for the date must hold nothing else. */
const listDates = ({ number, date }: DecisionCells): string[] => [
  ...(number.match(writtenDate) ?? []),
  ...(date === "" ? [] : splitDates(date)),
];

/** What a register's other dates show about the order of day and month in one that could be either. */
export type DateOrder = { readonly mayBeTypedMonthFirst: boolean; readonly monthFirstSheets: ReadonlySet<string> };

/** A date cell arrives in this form. */
const storedDate = /^\d{4}-\d\d-\d\d$/u;
const dateThatExcelTakes = /^\d{1,2}[/-]\d{1,2}[/-]\d{4}$/u;
const monthsInYear = 12;

/**
 * One date such as 12/31/2023 makes 01/02/2024 in the same file ambiguous. An Excel that expects the month first stores
 * a typed 9/1/2019 as 1 September, and betrays itself by leaving 14/01/2020 as text.
 */
export function readDateOrder(rows: readonly DecisionCells[]): DateOrder {
  const sheets = [...Map.groupBy(rows, ({ sheet }) => sheet)];
  const isWholeFile = showsMonthFirstExcel(rows);
  return {
    mayBeTypedMonthFirst: rows
      .flatMap(listDates)
      .some((text) => !parseSheetDate(text) && parseMonthFirst(text) !== undefined),
    // Each year's sheet may have been typed on another computer.
    monthFirstSheets: new Set(sheets.flatMap(([name, own]) => (isWholeFile || showsMonthFirstExcel(own) ? name : []))),
  };
}

/** Several people may have typed into one file, so a late day that is stored does not clear the others. */
function showsMonthFirstExcel(rows: readonly DecisionCells[]): boolean {
  // One decision's date is copied down many rows.
  const dates = [...new Set(rows.map(({ date }) => date))];
  const countLateDays = (form: RegExp) =>
    dates.filter((date) => form.test(date) && Number(parseSheetDate(date)?.slice(-2)) > monthsInYear).length;
  const leftAsText = countLateDays(dateThatExcelTakes);
  return leftAsText > 0 && leftAsText >= countLateDays(storedDate);
}

function mayBeSwapped(cell: string): boolean {
  const [, month, day] = cell.split("-");
  return storedDate.test(cell) && Number(day) <= monthsInYear && day !== month;
}

const submission = /^(?:tờ trình|to trinh|ttr)(?!\p{L})|\d ?[/ -] ?(?:ttr?|t\.tr)(?!\p{L})/iu;
const decisionWord = /q[đd]|quyết định/iu;

/** Whether a number's code names another kind of paper than a decision, or only an issuer, as in `12/TB-LM`. */
export const lacksDecisionCode = (number: string): boolean =>
  /\d ?\/ ?\p{L}/u.test(number) && !decisionWord.test(number);

/** Reads a decision from its own cells, or from one such as `QĐ số 04/QĐ-LM ngày 9/1/2024 của Liên minh tỉnh`. */
export function readDecision(cells: DecisionCells, order: DateOrder): WrittenDecision | DecisionProblem {
  if (submission.test(cells.number) && !/[/ -]q[đd]/iu.test(cells.number)) return "submission";

  const written = listDates(cells);
  const [date, another] = [...new Set(written.map((text) => parseSheetDate(text) ?? ""))];
  if (date === "" || another === "") return "date";
  if (another !== undefined) return "two-dates";
  if (order.mayBeTypedMonthFirst && written.some((text) => parseMonthFirst(text) !== undefined)) return "date-order";
  // A date in the number's cell is text, and confirms the other.
  if (order.monthFirstSheets.has(cells.sheet) && written.length === 1 && mayBeSwapped(cells.date))
    return "swapped-date";

  const rest = cells.number.replaceAll(writtenDate, " ").replaceAll(dateLead, " ").replaceAll(/\s+/gu, " ");
  const numberText = rest.replaceAll(punctuationAtEnds, "").replace(numberLead, "");
  if (numberText === "") return "no-number";
  if (date === undefined) return shortYearDate.test(numberText) ? "date" : "no-date";

  const { number, code = "", issuer = "" } = decisionNumber.exec(numberText)?.groups ?? {};
  if (number === undefined) return "number";
  return { number: number.replaceAll(/ ?([-–/]) ?/gu, "$1"), code, date, issuer: cells.issuer || issuer };
}
