import type { NominationDetails } from "../../../schemas/nomination.ts";
import type { ListedPerson } from "../../../schemas/people-list.ts";
import type { TableRow } from "../../../schemas/documents/workbook.ts";
import {
  type SheetDataRow,
  readRowsByHeader,
  unescapeFormula,
} from "../../platform/pure/rows-by-header.ts";
import { type DetailError, parseDetailsForm } from "../describe/details.rules.ts";
import type { DetailField } from "../editing.rules.ts";

/**
 * A parsed row of the people spreadsheet, with the errors that the nomination form would report for
 * it.
 */
export type PeopleSheetRow = {
  readonly person: ListedPerson;
  readonly errors: readonly DetailError[];
  readonly at: SheetDataRow<DetailField>["at"];
};

/** The columns of the people spreadsheet, in order. */
export const peopleColumns = [
  "nomineeName",
  "position",
  "achievements",
  "earlierAwards",
] as const satisfies readonly (keyof NominationDetails)[];
const requiredColumns = ["nomineeName", "position", "achievements"] as const;
const emptyDetails = { nomineeName: "", position: "", achievements: "", earlierAwards: "" };

/**
 * Parses the rows below the header of the people spreadsheet. Returns undefined when a required
 * column is missing.
 */
export const parsePeopleSheet = (
  rows: readonly TableRow[],
  heads: Readonly<Record<DetailField, string>>,
): PeopleSheetRow[] | undefined =>
  readRowsByHeader(rows, { columns: peopleColumns, heads, needed: requiredColumns })?.flatMap(
    ({ number, cell, at }) => {
      const form = new URLSearchParams();
      for (const column of peopleColumns)
        form.set(column, unescapeFormula(String(cell(column) ?? "")));
      const { formInput, errors } = parseDetailsForm(form, emptyDetails);
      return Object.values(formInput).every((text) => text === "")
        ? []
        : [{ person: { ...formInput, row: number }, errors, at }];
    },
  );
