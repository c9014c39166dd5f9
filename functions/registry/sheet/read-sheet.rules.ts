import { Line, LocalDate } from "../../../schemas/primitives.ts";
import type { TableRow } from "../../../schemas/papers/workbook.ts";
import { rowsBelowHeads, unguarded } from "../../platform/pure/rows-below-heads.ts";

/** The columns of the list, in their order. */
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

/** What can be wrong with a cell. */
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

/** A cell that is wrong, by its address in the sheet. */
export type WrongCell = {
  readonly cell: string;
  readonly found: string;
  readonly problem: SheetProblem;
};

/** One row of the list as it was filled in. */
export type SheetRow = Readonly<Record<SheetColumn, string>> & {
  readonly at: (column: SheetColumn) => string;
};

/** Columns without which nobody could say what a row is about. */
const needed = ["id", "kind", "name", "province"] as const satisfies readonly SheetColumn[];

/** The rows below the heads; undefined when a column is missing. */
export const readSheetRows = (
  rows: readonly TableRow[],
  heads: Readonly<Record<SheetColumn, string>>,
): SheetRow[] | undefined =>
  rowsBelowHeads(rows, { columns: sheetColumns, heads, needed })?.flatMap(({ cell, at }) => {
    const of = (column: SheetColumn) => textOf(cell(column), column);
    const row = {
      id: of("id"),
      kind: of("kind"),
      name: of("name"),
      number: of("number"),
      province: of("province"),
      place: of("place"),
      until: of("until"),
      officers: of("officers"),
      emails: of("emails"),
    };
    return Object.values(row).every((text) => text === "") ? [] : [{ ...row, at }];
  });

/** Before the first day that spreadsheets know. */
const beforeDays = Date.UTC(1899, 11, 30);

/** A cell as people read it. The apostrophe that guards a text like a formula is not part of it. */
const textOf = (cell: TableRow["cells"][number], column: SheetColumn): string => {
  if (typeof cell === "number" && column === "until" && cell > 0 && cell < 100_000)
    return new Date(beforeDays + Math.floor(cell) * 86_400_000).toISOString().slice(0, 10);
  return unguarded(Line.parse(String(cell ?? "")));
};

/** `31/12/2026` as it is written in Vietnam, or `2026-12-31`; undefined for anything else. */
export const readDay = (text: string): LocalDate | undefined => {
  const [, day = "", month = "", year] = /^(\d{1,2})[/.-](\d{1,2})[/.-](\d{4})$/.exec(text) ?? [];
  const written = year === undefined ? text : `${year}-${two(month)}-${two(day)}`;
  return LocalDate.safeParse(written).data;
};

const two = (digits: string) => digits.padStart(2, "0");

/** Several things in one cell. */
export const partsOf = (text: string): string[] =>
  text.split(";").flatMap((part) => (part.trim() === "" ? [] : [part.trim()]));
