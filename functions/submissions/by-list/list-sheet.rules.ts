import { peopleTable } from "#functions/nominations/people-list/people-sheet.rules.ts";
import {
  noteUnusedSalutations,
  readSalutation,
  salutationHeadings,
} from "#functions/nominations/people-list/salutation-column.rules.ts";
import { resolveDittos } from "#functions/platform/pure/tables/dittos.ts";
import { findHeader } from "#functions/platform/pure/tables/find-header.ts";
import {
  awardeeHeadings,
  employerHeadings,
  positionHeadings,
  unitHeadings,
  workplaceHeadings,
} from "#functions/platform/pure/tables/known-headings.ts";
import type { SheetDataRow, TableSpec } from "#functions/platform/pure/tables/rows-by-header.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { NamedTable, TableNote } from "#schemas/documents/table.ts";
import type { Workbook } from "#schemas/documents/workbook.ts";
import { Line } from "#schemas/primitives.ts";
import { maxSubmissionEntries } from "#schemas/submissions/province-submission.ts";
import type { PersonName } from "#schemas/values/person-name.ts";
import { joinNameLines, namesCollective, readTitledName, splitPersonCell } from "../awardee-rows/person-cell.rules.ts";
import { listSheetText } from "./by-list.messages.ts";
import { readListRemarks, withoutNotes } from "./list-remarks.rules.ts";

const columns = ["name", "unit", "position", "merit", "salutation"] as const;
type SheetColumn = (typeof columns)[number];
/** A typed line has Ông or Bà before its name. */
export type ListColumn = Exclude<SheetColumn, "salutation">;

/** One nominee as it was written. `at` names a cell or a typed line. */
export type ListRow = Readonly<Record<ListColumn, string>> & {
  readonly at: (column: ListColumn) => string;
  readonly isUnnumbered?: boolean;
  /** What the sheet may say against awarding this row. Its line keeps that in square brackets, until she answers. */
  readonly remark?: string | undefined;
};

const { heads } = listSheetText;
const { achievements, merit } = peopleTable.headings;

/** A list of people, or of people and collectives, with the headings of a list of nominees too. */
export const mixedTable: TableSpec<SheetColumn> = {
  columns,
  needed: ["name"],
  key: "name",
  storedNameColumns: ["name", "unit", "position"],
  details: ["unit", "position"],
  maxRows: maxSubmissionEntries,
  allowsDitto: true,
  helpSheets: [listSheetText.guide],
  headings: {
    name: { ...awardeeHeadings, title: heads.name, fallbacks: [...awardeeHeadings.fallbacks, "Cán bộ"] },
    unit: { title: heads.unit, aliases: [...workplaceHeadings, ...unitHeadings], fallbacks: employerHeadings },
    position: { ...positionHeadings, title: heads.position },
    merit: {
      title: heads.merit,
      aliases: [merit.title, ...(merit.aliases ?? []), achievements.title, ...(achievements.aliases ?? [])],
    },
    salutation: salutationHeadings,
  },
};

/** A list of collectives may head its names as another list heads its units. */
export const collectivesTable: TableSpec<SheetColumn> = {
  ...mixedTable,
  columns: ["name", "merit"],
  details: ["merit"],
  headings: { ...mixedTable.headings, name: { title: heads.unit, aliases: unitHeadings } },
};

/** What was read from a list's sheet. `footnotes` may say something against any of its rows. */
export type SheetList = {
  readonly rows: readonly ListRow[];
  readonly footnotes: readonly string[];
  readonly notes: readonly TableNote[];
  /** The numbers of the other rows that were read as remarks. */
  readonly readRows: ReadonlySet<number>;
};

export function parseListSheet(
  table: NamedTable,
  spec: TableSpec<SheetColumn>,
  sheetRows: readonly SheetDataRow<SheetColumn>[],
  award?: AwardCode,
): SheetList {
  const resolved = resolveDittos(withoutNotes(sheetRows));
  const header = findHeader(table, spec) ?? { rows: [], labels: [], indexes: new Map() };
  const { findRemark, footnotes, readRows } = readListRemarks(table, header, resolved, award);
  const rows = resolved.map((row) => ({ ...fromSheetRow(row), remark: findRemark(row) }));
  const salutations = rows.map(({ name }) => readTitledName(splitPersonCell(name).name).salutation);
  return { rows, footnotes, readRows, notes: noteUnusedSalutations(resolved, salutations) };
}

function fromSheetRow(row: SheetDataRow<SheetColumn>): ListRow {
  const { text, at, isUnnumbered } = row;
  const name = withoutEndMark(joinNameLines(text("name")));
  return nameByUnit({
    name: addTitle(name, readSalutation(row, splitPersonCell(name).name)),
    unit: withoutEndMark(Line.parse(text("unit"))),
    position: withoutEndMark(Line.parse(text("position"))),
    merit: Line.parse(text("merit")),
    at,
    isUnnumbered,
  });
}

/** A list that was copied from a letter ends each item with a semicolon or a full stop. An initial keeps its own. */
export const withoutEndMark = (cell: string): string => cell.replace(/ ?[;,]$|(?<=[\p{L}\d)]{2})\.$/u, "");

/** The title must survive when rows come back as lines. Its colon keeps "Ông" from being read as a family name. */
function addTitle(cell: string, salutation: PersonName["salutation"]): string {
  if (salutation === undefined || cell === "" || namesCollective(cell)) return cell;

  const { name: written } = splitPersonCell(cell);
  const { name, salutation: own } = readTitledName(written);
  if (own !== undefined) return cell;
  return readTitledName(`${salutation}: ${written}`).name === name ? `${salutation}: ${cell}` : cell;
}

/** A row with a unit and neither name nor post commends that unit. */
export function nameByUnit(row: ListRow): ListRow {
  if (row.name !== "" || row.position !== "") return row;
  return { ...row, name: row.unit, unit: "", at: (column) => row.at(column === "name" ? "unit" : column) };
}

export function buildListTemplate(): Workbook {
  const { list, guide, notes, examples } = listSheetText;
  const titles = columns.map((column) => mixedTable.headings[column].title);
  return {
    sheets: [
      { name: list, notes: [], columns: titles, rows: [] },
      { name: guide, notes, columns: titles, rows: examples },
    ],
  };
}
