import { utils, write, type WorkBook, type WorkSheet } from "@e965/xlsx";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import type { TableSpec } from "#functions/platform/pure/tables/rows-by-header.ts";
import { readUploadedTable } from "#functions/serving/http/uploaded-table.ts";

/** Reads a file as an upload of the given kind of table. */
export const uploadTable = <Column extends string>(file: Uint8Array | string, spec: TableSpec<Column>) =>
  readUploadedTable(
    { readTable: readSpreadsheet },
    () => Promise.resolve({ outcome: "read", bytes: Buffer.from(file), fields: new URLSearchParams() }),
    spec,
  );

/** Builds a worksheet. `merges` are ranges such as `A1:B1`. */
export const aSheet = (rows: readonly unknown[][], merges: readonly string[] = []): WorkSheet => ({
  ...utils.aoa_to_sheet([...rows]),
  "!merges": merges.map((range) => utils.decode_range(range)),
});

/** Writes worksheets with an independent library. */
export const writeSheets = (sheets: Record<string, WorkSheet>, more: Partial<WorkBook> = {}): Buffer =>
  write(
    { SheetNames: Object.keys(sheets), Sheets: sheets, ...more },
    { type: "buffer", bookSST: true, compression: true },
  ) as Buffer;

/** Replaces text in one part of a workbook. */
export const editPart = (file: Uint8Array, name: string, from: string | RegExp, to: string): Uint8Array => {
  const parts = unzipSync(file);
  return zipSync({ ...parts, [name]: strToU8(strFromU8(parts[name]!).replace(from, to)) });
};
