import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { manifest } from "#functions/manifest.ts";
import { formatCsv } from "#functions/platform/pure/files/csv.ts";
import { cooperativeSheetText } from "#functions/registry/import/workbook.messages.ts";
import type { Sheet } from "#schemas/documents/workbook.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import type { Figure } from "./support/figure.ts";

const subject = "reading a table";
const Measured = z.object({ rows: z.int(), milliseconds: z.number(), megabytes: z.number() });

/** Measures the reading of a list of cooperatives at three sizes, each in a fresh process. */
export const measureTableReading = async (): Promise<Figure[]> => {
  await using folder = await createTempFolder();
  const { memory, timeout } = manifest.ManagePeopleLists;
  const figures: Figure[] = [];
  for (const format of ["xlsx", "csv"])
    for (const count of [1_000, 10_000, 30_000]) {
      const sheet = buildSheet(count);
      const file = join(folder.path, `${count}.${format}`);
      writeFileSync(file, format === "csv" ? formatCsv(sheet) : await writeWorkbook({ sheets: [sheet] }));
      const program = join(import.meta.dirname, "measure-table.ts");
      // The heap settings of the embedded host.
      const flags = ["--max-old-space-size=640", "--max-semi-space-size=32"];
      const stdout = execFileSync(process.execPath, [...flags, program, file], {
        encoding: "utf8",
      });
      const { rows, milliseconds, megabytes } = Measured.parse(JSON.parse(stdout));
      if (rows !== count) throw new Error(`${rows} of ${count} rows were read`);
      const figure = `${count} rows of ${format}`;
      figures.push(
        {
          subject,
          figure: `${figure}, processor time`,
          isHeadline: count === 30_000,
          value: milliseconds,
          unit: "ms",
          aim: timeout * 1_000,
        },
        {
          subject,
          figure: `${figure}, memory of a process`,
          value: megabytes,
          unit: "MB",
          aim: memory,
        },
      );
    }
  return figures;
};

const buildSheet = (length: number): Sheet => ({
  name: cooperativeSheetText.list,
  notes: [],
  columns: Object.values(cooperativeSheetText.heads),
  rows: Array.from({ length }, (_, at) => [
    null,
    "Hợp tác xã",
    `HTX Măng Đen ${at}`,
    String(5_900_000_000 + at),
    "Gia Lai",
    `thôn ${at % 9}`,
    null,
    "Nguyễn Thị Lụa",
    `lua-${at}@htx.example`,
  ]),
});
