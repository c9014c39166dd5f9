import type { NominationDetails } from "../../../schemas/nomination.ts";
import type { ListedPerson } from "../../../schemas/people-list.ts";
import type { TableRow } from "../../../schemas/papers/workbook.ts";
import { type FilledRow, rowsBelowHeads, unguarded } from "../../platform/pure/rows-below-heads.ts";
import { type DetailError, readDetails } from "../describe/details.rules.ts";
import type { DetailField } from "../editing.rules.ts";

/** A row as it was filled in, and what a form with the same fields would say to it. */
export type FilledPerson = {
  readonly person: ListedPerson;
  readonly errors: readonly DetailError[];
  readonly at: FilledRow<DetailField>["at"];
};

/** The columns of the list, in their order. */
export const peopleColumns = [
  "nomineeName",
  "position",
  "achievements",
  "earlierAwards",
] as const satisfies readonly (keyof NominationDetails)[];
const needed = ["nomineeName", "position", "achievements"] as const;
const nothing = { nomineeName: "", position: "", achievements: "", earlierAwards: "" };

/** The people below the heads; undefined when a column is missing. */
export const readPeople = (
  rows: readonly TableRow[],
  heads: Readonly<Record<DetailField, string>>,
): FilledPerson[] | undefined =>
  rowsBelowHeads(rows, { columns: peopleColumns, heads, needed })?.flatMap(
    ({ number, cell, at }) => {
      const filled = new URLSearchParams();
      for (const column of peopleColumns) filled.set(column, unguarded(String(cell(column) ?? "")));
      const { typed, errors } = readDetails(filled, nothing);
      return Object.values(typed).every((text) => text === "")
        ? []
        : [{ person: { ...typed, row: number }, errors, at }];
    },
  );
