import { readTable } from "../../../../functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "../../../../functions/adapters/spreadsheets/write-workbook.ts";
import {
  sheetColumns,
  type SheetColumn,
} from "../../../../functions/registry/sheet/read-sheet.rules.ts";
import { sheetTexts } from "../../../../functions/registry/sheet/sheet.messages.ts";
import { takeSheet } from "../../../../functions/registry/sheet/take-sheet.ts";
import { writeSheet } from "../../../../functions/registry/sheet/write-sheet.ts";
import type { World } from "../../../../functions/ports/deps.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";

/** A row of the list; what is left out is an empty cell. */
export type ListRow = Partial<Record<SheetColumn, string | number>>;

/** The list of cooperatives in the hands of somebody with a spreadsheet program. */
export const listsOf = (stored: Omit<World, "makeWorkbook" | "readTable">) => {
  const world = { ...stored, makeWorkbook: writeWorkbook, readTable };
  const written = (rows: readonly ListRow[]): Promise<Uint8Array> =>
    writeWorkbook({
      sheets: [
        {
          name: "Danh sách",
          notes: [],
          columns: sheetColumns.map((column) => sheetTexts.heads[column]),
          rows: rows.map((row) => sheetColumns.map((column) => row[column] ?? null)),
        },
      ],
    });
  const visit = (who: string, path: string, query = "") =>
    visitBy(signedIn(who), { path, query: new URLSearchParams(query) });
  return {
    written,
    /** The page on which lists go out and come in. */
    page: (who: string) => takeSheet(world)(visit(who, "/registry/sheet")),
    /** The rows below the heads of a list as it is downloaded. */
    download: async (who: string, query = "") => {
      const reply = await takeSheet(world)(visit(who, `/registry/sheet.xlsx?${query}`, query));
      const table = await readTable(Buffer.from(reply.body));
      if (table.outcome !== "read") throw new Error(table.outcome);
      const [, ...rows] = table.rows;
      return rows.map(({ cells }): ListRow =>
        Object.fromEntries(
          sheetColumns.flatMap((column, at) =>
            cells[at] === undefined ? [] : [[column, cells[at]]],
          ),
        ),
      );
    },
    /** Sends a file; answers where it is looked over, or the page that says what is wrong. */
    send: async (who: string, file: readonly ListRow[] | Uint8Array) => {
      const bytes = file instanceof Uint8Array ? file : await written(file);
      const fields = new URLSearchParams();
      const reply = await takeSheet(world)({
        ...visit(who, "/registry/sheet"),
        method: "POST",
        uploaded: () => Promise.resolve({ outcome: "read", bytes, fields }),
      });
      return {
        path: reply.headers?.["location"] ?? "",
        status: reply.status,
        page: String(reply.body),
      };
    },
    /** Looks a list over, or writes it when a reason is given. */
    look: async (who: string, path: string, reason?: string) => {
      const reply = await writeSheet(world)({
        ...visit(who, path),
        params: { sheet: path.split("/").at(-1) ?? "" },
        ...(reason !== undefined && { method: "POST", form: new URLSearchParams({ reason }) }),
      });
      return { status: reply.status, page: String(reply.body) };
    },
  };
};
