import { formatCsv, formatCsvRow } from "#functions/platform/pure/files/csv.ts";
import { fileNameForType, toFileSlug } from "#functions/platform/pure/files/file-name.ts";
import type { ExportEntry, FileSource } from "#schemas/documents/export.ts";
import type { SheetCell, SheetDay } from "#schemas/documents/workbook.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { exportMessages } from "./export.messages.ts";

const { tables } = exportMessages.vi;

const tablePaths = [
  { table: "dossiers", path: "bang/ho-so.csv" },
  { table: "files", path: "bang/tep.csv" },
  { table: "history", path: "bang/dien-bien.csv" },
  { table: "decisions", path: "bang/quyet-dinh.csv" },
  { table: "awards", path: "bang/khen-thuong.csv" },
  { table: "earlierAwards", path: "bang/khen-thuong-truoc-day.csv" },
  { table: "results", path: "bang/ket-qua.csv" },
  { table: "units", path: "bang/don-vi.csv" },
] as const;

/** An earlier award belongs to no season, so a year's export has none. */
export const listTables = (year: number | undefined): readonly (typeof tablePaths)[number][] =>
  tablePaths.filter(({ table }) => year === undefined || table !== "earlierAwards");

export const buildTableHeaders = (year: number | undefined): ExportEntry[] =>
  listTables(year).map(({ table, path }) => ({
    kind: "appended",
    path,
    text: formatCsv({ columns: Object.values(tables[table]), rows: [] }),
  }));

/** With a `key`, the table is ordered by it and holds the row once. */
export function buildRow<Table extends keyof typeof tables>(
  table: Table,
  row: Readonly<Record<string, SheetCell | SheetDay | undefined>> & Record<keyof (typeof tables)[Table], unknown>,
  key?: string,
): ExportEntry {
  const path = tablePaths.find((one) => one.table === table)?.path ?? "";
  const text = formatCsvRow(Object.keys(tables[table]).map((column) => row[column] ?? null));
  return key === undefined ? { kind: "appended", path, text } : { kind: "sorted", path, text, key };
}

export const buildUnitRow = ({ id, name, province, place, registrationNumber }: Organisation): ExportEntry =>
  buildRow("units", { id, name, province, place, registrationNumber }, `${province} ${id}`);

/** Joins texts to an ASCII name. Two such names and their folders stay under 150 characters, for Windows. */
export const toName = (...texts: readonly (number | string)[]): string =>
  toFileSlug(texts.join(" ")).slice(0, 50).replace(/-$/u, "");

export const seasonPagePath = ({ id, year }: Season): string => `${year}/dot-${id}.html`;

/** A file that leaves the system unchanged. */
export type Paper = {
  readonly title: string;
  readonly path: string;
  readonly sha256: string;
  readonly source: FileSource;
};

export type PaperLink = Pick<Paper, "path" | "title">;

export const toPaper = (
  title: string,
  pathWithoutExtension: string,
  { type, sha256, key, versionId }: Pick<AcceptedFile, "key" | "sha256" | "type" | "versionId">,
): Paper => ({
  title,
  path: pathWithoutExtension.replace(/[^/]+$/u, (name) => fileNameForType(name, type)),
  sha256,
  source: { key, versionId },
});

export const buildPaperEntries = (id: string, papers: readonly Paper[]): ExportEntry[] =>
  papers.flatMap(({ title, path, sha256, source }) => [
    { kind: "stored", path, sha256, source },
    buildRow("files", { id, title, path, sha256 }),
  ]);
