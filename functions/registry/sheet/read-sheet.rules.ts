import { Line, LocalDate } from "../../../schemas/primitives.ts";
import type { TableRow } from "../../../schemas/documents/workbook.ts";
import { readRowsByHeader, unescapeFormula } from "../../platform/pure/rows-by-header.ts";

/** Columns of the cooperatives spreadsheet, in order. */
export const sheetColumns = [
  "id",
  "kind",
  "name",
  "number",
  "province",
  "place",
  "until",
  "officers",
  "emails",
] as const;
export type SheetColumn = (typeof sheetColumns)[number];

/** Error code for a cell of the cooperatives spreadsheet. */
export type SheetProblem =
  | "id"
  | "id-twice"
  | "kind"
  | "kind-fixed"
  | "name"
  | "name-taken"
  | "name-twice"
  | "number"
  | "number-taken"
  | "number-twice"
  | "province"
  | "province-fixed"
  | "place"
  | "until"
  | "until-early"
  | "busy"
  | "officers"
  | "email"
  | "email-judges"
  | "email-other"
  | "email-twice";

/** An invalid cell of the cooperatives spreadsheet: its address, its content and the problem. */
export type InvalidSheetCell = {
  readonly cell: string;
  readonly found: string;
  readonly problem: SheetProblem;
};

/** Raw text of one row of the cooperatives spreadsheet. `at` returns a column's cell address. */
export type SheetRow = Readonly<Record<SheetColumn, string>> & {
  readonly at: (column: SheetColumn) => string;
};

/** Columns required to identify a row's unit. */
const requiredColumns = [
  "id",
  "kind",
  "name",
  "province",
] as const satisfies readonly SheetColumn[];

/**
 * Reads the non-empty rows below the cooperatives spreadsheet's header row. Returns undefined if a
 * required column is missing.
 */
export const readSheetRows = (
  rows: readonly TableRow[],
  heads: Readonly<Record<SheetColumn, string>>,
): SheetRow[] | undefined =>
  readRowsByHeader(rows, { columns: sheetColumns, heads, needed: requiredColumns })?.flatMap(
    ({ cell, at }) => {
      const read = (column: SheetColumn) => cellText(cell(column), column);
      const row = {
        id: read("id"),
        kind: read("kind"),
        name: read("name"),
        number: read("number"),
        province: read("province"),
        place: read("place"),
        until: read("until"),
        officers: read("officers"),
        emails: read("emails"),
      };
      return Object.values(row).every((text) => text === "") ? [] : [{ ...row, at }];
    },
  );

/** Day zero of spreadsheet date serial numbers. */
const spreadsheetEpochMs = Date.UTC(1899, 11, 30);

/** Returns a cell's displayed text, without the apostrophe that escapes formula-like values. */
const cellText = (cell: TableRow["cells"][number], column: SheetColumn): string => {
  if (typeof cell === "number" && column === "until" && cell > 0 && cell < 100_000)
    return new Date(spreadsheetEpochMs + Math.floor(cell) * 86_400_000).toISOString().slice(0, 10);
  return unescapeFormula(Line.parse(String(cell ?? "")));
};

/**
 * Parses a date in Vietnamese (`31/12/2026`) or ISO (`2026-12-31`) format. Returns undefined for
 * anything else.
 */
export const parseSheetDate = (text: string): LocalDate | undefined => {
  const [, day = "", month = "", year] = /^(\d{1,2})[/.-](\d{1,2})[/.-](\d{4})$/.exec(text) ?? [];
  const isoDate = year === undefined ? text : `${year}-${pad2(month)}-${pad2(day)}`;
  return LocalDate.safeParse(isoDate).data;
};

const pad2 = (digits: string) => digits.padStart(2, "0");

/** Splits a semicolon-separated cell into trimmed, non-empty values. */
export const splitCellList = (text: string): string[] =>
  text.split(";").flatMap((part) => (part.trim() === "" ? [] : [part.trim()]));
