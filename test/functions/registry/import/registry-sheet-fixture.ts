import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { commitSheet } from "#functions/registry/import/commit-sheet.handler.ts";
import { sheetColumns, type SheetColumn } from "#functions/registry/import/read-sheet.rules.ts";
import { uploadSheet } from "#functions/registry/import/upload-sheet.handler.ts";
import { cooperativeSheetText } from "#functions/registry/import/workbook.messages.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

/** A row of the cooperatives spreadsheet. Omitted fields become empty cells. */
export type RegistrySheetRow = Partial<Record<SheetColumn, string | number>>;

/**
 * Returns helpers that download, upload and commit the cooperatives spreadsheet as a user would.
 */
export const registrySheetDriver = (stored: Omit<Deps, "makeWorkbook" | "readTable">) => {
  const deps = { ...stored, makeWorkbook: writeWorkbook, readTable: readSpreadsheet };
  const buildWorkbook = (rows: readonly RegistrySheetRow[]): Promise<Uint8Array> =>
    writeWorkbook({
      sheets: [
        {
          name: "Danh sách",
          notes: [],
          columns: sheetColumns.map((column) => cooperativeSheetText.heads[column]),
          rows: rows.map((row) => sheetColumns.map((column) => row[column] ?? null)),
        },
      ],
    });
  const buildRequest = (who: string, path: string, query = "") =>
    aSignedInRequest(signedInAs(who), { path, query: new URLSearchParams(query) });
  return {
    buildWorkbook,
    /** Opens the download and upload page. */
    page: (who: string) => uploadSheet(deps, buildRequest(who, "/registry/sheet")),
    /** Downloads the spreadsheet and returns its rows without the header. */
    download: async (who: string, query = "") => {
      const reply = await uploadSheet(deps, buildRequest(who, `/registry/sheet.xlsx?${query}`, query));
      const table = await readSpreadsheet(Buffer.from(reply.body));
      if (table.outcome !== "read") throw new Error(table.outcome);
      const [, ...rows] = table.rows;
      return rows.map(({ cells }): RegistrySheetRow =>
        Object.fromEntries(
          sheetColumns.flatMap((column, index) => (cells[index] === undefined ? [] : [[column, cells[index]]])),
        ),
      );
    },
    /** Uploads a file. Returns the path of its preview, or the page with the errors. */
    upload: async (who: string, file: readonly RegistrySheetRow[] | Uint8Array, input: Record<string, string> = {}) => {
      const bytes = file instanceof Uint8Array ? file : await buildWorkbook(file);
      const fields = new URLSearchParams(input);
      const reply = await uploadSheet(deps, {
        ...buildRequest(who, "/registry/sheet"),
        method: "POST",
        form: fields,
        readUpload: () => Promise.resolve({ outcome: "read", bytes, fields }),
      });
      return {
        path: reply.headers?.["location"] ?? "",
        status: reply.status,
        page: String(reply.body),
      };
    },
    /** Previews an uploaded sheet, or commits it when `reason` is given. */
    review: async (who: string, path: string, reason?: string, query = "") => {
      const reply = await commitSheet(deps, {
        ...buildRequest(who, path, query),
        params: { sheet: path.split("/").at(-1) ?? "" },
        ...(reason !== undefined && { method: "POST", form: new URLSearchParams({ reason }) }),
      });
      return { status: reply.status, page: String(reply.body) };
    },
  };
};
