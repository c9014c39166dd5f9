import type { Workbook } from "#schemas/documents/workbook.ts";
import { peopleSheetText } from "./people-list.messages.ts";
import { peopleColumns } from "./people-sheet.rules.ts";

/** Builds the spreadsheet template for a people list, with a sheet of instructions. */
export function buildPeopleTemplate(): Workbook {
  const { list, guide, notes, heads, example } = peopleSheetText;
  const columns = peopleColumns.map((column) => heads[column]);
  const row = peopleColumns.map((column) => example[column]);
  return {
    sheets: [
      { name: list, notes: [], columns, rows: [] },
      { name: guide, notes, columns, rows: [row] },
    ],
  };
}
