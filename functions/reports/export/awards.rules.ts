import type { ExportEntry, WorkbookRow } from "#schemas/documents/export.ts";
import type { Workbook } from "#schemas/documents/workbook.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { toSearchWords } from "#schemas/values/normalise-text.ts";
import { buildRow, type PaperLink } from "./entries.rules.ts";
import { exportMessages } from "./export.messages.ts";

const messages = exportMessages.vi;

/** An award as it stands today, for the tables, the workbook and the page of names. */
export type ExportedAward = {
  /** Unique among all awards. */
  readonly key: string;
  readonly name: string;
  /** The name on its paper, if that was corrected. */
  readonly formerName?: string | undefined;
  readonly year: number;
  readonly award: string;
  /** Under the name that it had then. */
  readonly unit: Pick<Organisation, "id"> & Partial<Organisation>;
  readonly number: string | undefined;
  readonly date: LocalDate | undefined;
  readonly state: string;
  /** Says which parts of its line were amended, and by which decisions. */
  readonly amendments?: string | undefined;
  readonly papers: readonly PaperLink[];
};

/** Orders names as a reader expects, whatever their accents. */
export const toNameKey = (name: string): string => toSearchWords(name).join(" ");

export const buildAwardRow = (
  { year, award, name, unit, number, date, state, amendments }: ExportedAward,
  nominationId: string | undefined,
): ExportEntry =>
  buildRow("awards", {
    id: nominationId,
    year,
    award,
    name,
    unit: unit.id,
    number,
    date: date === undefined ? null : { day: date },
    state,
    amendments,
  });

export function buildWorkbookRow(exported: ExportedAward): ExportEntry {
  const { key, year, award, name, unit, number, date, state, papers, amendments } = exported;
  const day = date === undefined ? null : { day: date };
  const cells = [year, award, name, unit.name, unit.registrationNumber, unit.province, number, day, state];
  return {
    kind: "workbook-row",
    key: `${year} ${award} ${toNameKey(name)} ${key}`,
    cells: [...cells, papers[0]?.path, amendments].map((cell) => cell ?? null),
  };
}

export const buildAwardWorkbook = (rows: readonly WorkbookRow[]): Workbook => ({
  sheets: [{ name: messages.awards, notes: [], columns: messages.workbookColumns, rows }],
});
