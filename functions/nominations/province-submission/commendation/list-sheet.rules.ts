import type { Workbook } from "../../../../schemas/documents/workbook.ts";
import { Line } from "../../../../schemas/primitives.ts";
import { maxSubmissionEntries } from "../../../../schemas/submissions/province-submission.ts";
import type { SheetDataRow, TableSpec } from "../../../platform/pure/tables/rows-by-header.ts";
import { peopleTable } from "../../people-list/people-sheet.rules.ts";
import { listSheetText } from "./commendation.messages.ts";

const columns = ["name", "unit", "position", "merit"] as const;
export type ListColumn = (typeof columns)[number];

/** One commendation as it was written. `at` names a cell or a typed line. */
export type ListRow = Readonly<Record<ListColumn, string>> & {
  readonly at: (column: ListColumn) => string;
};

const { heads } = listSheetText;
const { nomineeName, achievements, merit } = peopleTable.headings;
const unitHeadings = [
  "Tên đơn vị",
  "Tên đơn vị/tập thể",
  "Hợp tác xã",
  "Tên hợp tác xã",
  "HTX",
  "Tên HTX",
];

/** A list of people, or of people and collectives, with the headings of a list of nominees too. */
export const mixedTable: TableSpec<ListColumn> = {
  columns,
  needed: ["name"],
  key: "name",
  details: ["unit", "position"],
  maxRows: maxSubmissionEntries,
  helpSheets: [listSheetText.guide],
  headings: {
    name: {
      ...nomineeName,
      title: heads.name,
      aliases: [
        nomineeName.title,
        ...(nomineeName.aliases ?? []),
        "Tập thể, cá nhân",
        "Tên tập thể",
        "Họ và tên / Tên tập thể",
        "Tên tập thể, họ và tên cá nhân",
      ],
    },
    unit: { title: heads.unit, aliases: ["Đơn vị công tác", "Nơi công tác", ...unitHeadings] },
    position: { title: heads.position, aliases: ["Chức danh"] },
    merit: {
      title: heads.merit,
      aliases: [
        merit.title,
        "Thành tích ghi trên giấy khen",
        achievements.title,
        ...(achievements.aliases ?? []),
      ],
    },
  },
};

/** A list of collectives may head its names as another list heads its units. */
export const collectivesTable: TableSpec<ListColumn> = {
  ...mixedTable,
  columns: ["name", "merit"],
  details: ["merit"],
  headings: { ...mixedTable.headings, name: { title: heads.unit, aliases: unitHeadings } },
};

export const fromSheetRow = ({ text, at }: SheetDataRow<ListColumn>): ListRow => ({
  name: Line.parse(text("name")),
  unit: Line.parse(text("unit")),
  position: Line.parse(text("position")),
  merit: Line.parse(text("merit")),
  at,
});

/**
 * Parses lines whose parts are separated by semicolons, or by tabs if they were pasted from a
 * spreadsheet. After a unit's name comes its merit, which may contain semicolons.
 */
export const parseListLines = (
  text: string,
  isUnit: (name: string) => boolean,
  nameLine: (number: number) => string,
): ListRow[] =>
  text.split(/\r\n?|\n/u).flatMap((line, index): ListRow[] => {
    const parts = line
      .replace(/^\s*(?:\d{1,3}[.)]\s|\d{1,3}\t|[-+•]\s)/u, "")
      .split(line.includes("\t") ? "\t" : ";")
      .map((part) => Line.parse(part));
    if (parts.every((part) => part === "")) return [];
    const [name = "", unit = "", position = "", ...rest] = parts;
    const at = () => nameLine(index + 1);
    const join = (texts: readonly string[]) => texts.filter(Boolean).join("; ");
    const hasAllColumns = rest.length > 0 && (position === "" || line.includes("\t"));
    return isUnit(name) && !hasAllColumns && !isUnit(unit)
      ? [{ name, unit: "", position: "", merit: join(parts.slice(1)), at }]
      : [{ name, unit, position, merit: join(rest), at }];
  });

/** Writes rows as lines that `parseListLines` reads, so that an upload can be corrected in place. */
export const formatListLines = (rows: readonly ListRow[]): string =>
  rows
    .map(({ name, unit, position, merit: meritLine }) => {
      const parts = [name, unit, position].map((part) => part.replaceAll(";", ","));
      // A collective's address stays in its column, where it is not read as the merit.
      if (unit !== "" && position === "") return [...parts, meritLine].join("; ");
      return [...(position === "" ? parts.slice(0, 1) : parts), meritLine]
        .join("; ")
        .replace(/; $/u, "");
    })
    .join("\n");

export const buildListTemplate = (): Workbook => {
  const { list, guide, notes, examples } = listSheetText;
  const titles = columns.map((column) => heads[column]);
  return {
    sheets: [
      { name: list, notes: [], columns: titles, rows: [] },
      { name: guide, notes, columns: titles, rows: examples },
    ],
  };
};
