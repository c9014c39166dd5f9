import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { parse } from "csv-parse/sync";
import { writeExport } from "#infra/export/write-export.ts";
import type { Host } from "#infra/local/host/host.ts";
import type { ExportScope } from "#schemas/documents/export.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";

/** The files below `data/`, by their path with forward slashes. */
export type ExportedFiles = ReadonlyMap<string, Buffer>;

export function readExport(folder: string): ExportedFiles {
  const data = join(folder, "data");
  return new Map(
    readdirSync(data, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((file) => [relative(data, file).replaceAll("\\", "/"), readFileSync(file)]),
  );
}

/** Exports a running host as the command does, and throws if a file is altered or missing. */
export async function exportHost(host: Pick<Host, "invoke">, scope: ExportScope = {}): Promise<ExportedFiles> {
  await using folder = await createTempFolder();
  const { problems } = await writeExport({
    folder: folder.path,
    scope,
    day: "2022-12-31",
    invoke: (input) => host.invoke("ExportRecords", input),
    onProgress: () => undefined,
  });
  if (problems.length > 0) throw new Error(problems.join("\n"));
  return readExport(folder.path);
}

export const readTable = (files: ExportedFiles, name: string): Record<string, string>[] =>
  parse(files.get(`bang/${name}.csv`) ?? "", { bom: true, columns: true });
