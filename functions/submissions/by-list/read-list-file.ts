import { refuseContradictions } from "#functions/nominations/people-list/contradictions.rules.ts";
import type { TableRefusal } from "#functions/platform/pure/tables/rows-by-header.ts";
import { withoutReadRows } from "#functions/platform/pure/tables/table-notes.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { openUploadedTable, readRecords } from "#functions/serving/http/uploaded-table.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { TableNote } from "#schemas/documents/table.ts";
import { collectivesTable, mixedTable, parseListSheet, type SheetList } from "./list-sheet.rules.ts";

type ListFile = ({ readonly outcome: "read" } & SheetList) | (TableRefusal & { readonly notes: readonly TableNote[] });

type ListReadDeps = Pick<Deps, "readTable">;

/** Reads an uploaded list. A sheet that lacks the headings of a mixed list may be a list of collectives. */
export async function readListFile(
  deps: ListReadDeps,
  readUpload: ParsedRequest["readUpload"],
  award: AwardCode = "COMMENDATION",
): Promise<ListFile> {
  const mixed = await readAs(deps, readUpload, mixedTable, award);
  if (mixed.outcome !== "no-heads") return mixed;
  const collectives = await readAs(deps, readUpload, collectivesTable, award);
  return collectives.outcome === "no-heads" ? mixed : collectives;
}

async function readAs(
  deps: ListReadDeps,
  readUpload: ParsedRequest["readUpload"],
  spec: typeof mixedTable,
  award: AwardCode,
): Promise<ListFile> {
  const table = await openUploadedTable(deps, readUpload, [spec], { readsComments: true });
  if (table.outcome !== "read") return { ...table, notes: [] };

  const fixed = { nameColumn: "name", award, onlyPeople: false } as const;
  const reading = refuseContradictions(readRecords(table, spec), fixed);
  if (reading.outcome !== "read") return reading;

  const list = parseListSheet(table, spec, reading.rows, award);
  const notes = withoutReadRows(reading.notes, list.readRows);
  return { outcome: "read", ...list, notes: [...notes, ...list.notes] };
}
