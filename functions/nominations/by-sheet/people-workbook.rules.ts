import type { Workbook } from "../../../schemas/papers/workbook.ts";
import { peopleSheet } from "./by-sheet.messages.ts";
import { peopleColumns } from "./people-sheet.rules.ts";

/** The list to be filled in, with a guide. */
export const emptyPeopleSheet = (): Workbook => {
  const { list, guide, notes, heads, example } = peopleSheet;
  const columns = peopleColumns.map((column) => heads[column]);
  const row = peopleColumns.map((column) => example[column]);
  return {
    sheets: [
      { name: list, notes: [], columns, rows: [] },
      { name: guide, notes, columns, rows: [row] },
    ],
  };
};
