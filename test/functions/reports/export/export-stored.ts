import { posix } from "node:path";
import { parse } from "node-html-parser";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { exportRecords } from "#functions/reports/export/export-records.handler.ts";
import { writeExport } from "#infra/export/write-export.ts";
import { ExportRecordsInput, type ExportScope } from "#schemas/documents/export.ts";
import { type ExportedFiles, readExport } from "#test/journeys/export/exported-files.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";

/** Exports a fixture into a folder. Every stored file is a stand-in, so only its path counts. */
export function exportStoredTo(deps: StoredFixture, folder: string, scope: ExportScope = {}) {
  Object.assign(deps, { makeWorkbook: writeWorkbook, signDownload: () => Promise.resolve("data:,paper") });
  const invoke = (input: unknown) => exportRecords(deps, ExportRecordsInput.parse(input));
  return writeExport({ folder, scope, day: "2022-12-31", invoke, onProgress: () => undefined });
}

export async function exportStored(deps: StoredFixture, scope: ExportScope = {}): Promise<ExportedFiles> {
  await using folder = await createTempFolder();
  await exportStoredTo(deps, folder.path, scope);
  return readExport(folder.path);
}

/** Reads a page's paragraphs and list items, each with the exported files that it links. */
export const readLines = (files: ExportedFiles, page: string) =>
  parse(String(files.get(page)))
    .querySelectorAll("p, li")
    .map((line) => ({
      text: line.text,
      links: line
        .querySelectorAll("a")
        .map((link) => posix.join(posix.dirname(page), link.getAttribute("href") ?? ""))
        .filter((path) => files.has(path)),
    }));
