import type { Table } from "../../../schemas/documents/table.ts";
import type { Deps } from "../../ports/deps.ts";
import { findHeader } from "../pure/tables/find-header.ts";
import {
  readRowsByHeader,
  type TableReading,
  type TableSpec,
} from "../pure/tables/rows-by-header.ts";
import { buildNote } from "../pure/tables/table-notes.ts";
import type { ParsedRequest } from "../request.ts";

/** Room for titles, group headings, totals and numbered empty rows. */
const maxOtherRows = 2_000;

/** Reads the records of the table uploaded in a form's `file` field, or says why it cannot. */
export async function readUploadedTable<Column extends string>(
  { readTable }: Pick<Deps, "readTable">,
  readUpload: ParsedRequest["readUpload"],
  spec: TableSpec<Column>,
): Promise<TableReading<Column>> {
  const upload = (await readUpload?.()) ?? { outcome: "none" as const };
  if (upload.outcome !== "read") return { outcome: upload.outcome, notes: [] };
  const score = (table: Table): number =>
    1 - (findHeader(table, spec)?.missing ?? spec.needed).length / spec.needed.length;
  const { helpSheets } = spec;
  const maxRows = spec.maxRows + maxOtherRows;
  const table = await readTable(upload.bytes, { score, helpSheets, maxRows });
  if (table.outcome !== "read") return { ...table, notes: [] };
  const reading = readRowsByHeader(table, spec);
  const describeSheet = (text: string) => ({ at: "", text });
  const notes = [
    ...buildNote("hidden-sheets", table.hiddenSheets.map(describeSheet)),
    ...buildNote("other-sheets", table.otherSheets.map(describeSheet)),
    ...reading.notes,
  ];
  return { ...reading, notes };
}
