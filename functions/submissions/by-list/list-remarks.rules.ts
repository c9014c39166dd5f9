import { namesGroup } from "#functions/platform/pure/tables/data-rows.ts";
import type { Group } from "#functions/platform/pure/tables/groups.ts";
import { opensWithRefusal } from "#functions/platform/pure/tables/remarks/plain-refusals.ts";
import type { SheetDataRow } from "#functions/platform/pure/tables/rows-by-header.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { NamedTable } from "#schemas/documents/table.ts";
import type { Remark } from "#schemas/earlier-awards/award-list.ts";
import { Line } from "#schemas/primitives.ts";
import { hintsAtRefusal } from "../awardee-rows/refusal-words.rules.ts";
import { joinRemarks, readHeading, readRemarkCells } from "../awardee-rows/remarks.rules.ts";
import { createRowRemarkReader } from "../awardee-rows/row-remarks.rules.ts";
import { type Footnote, quoteFootnote, readSheetNotes, type SheetHeader } from "../awardee-rows/sheet-notes.rules.ts";
import { listSheetText } from "./by-list.messages.ts";

const ownColumns = ["name", "unit", "position", "merit"] as const;
type RemarkedRow = Pick<
  SheetDataRow<(typeof ownColumns)[number]>,
  "groups" | "listUnread" | "number" | "serial" | "text"
>;

/** All lines with their remarks must fit into one form. */
const maxRemarkChars = 1_000;

/** A name ends with a capital, and the rest of a name that runs on from the row above begins without one. */
const sentence = /^\P{Ll}.* \p{Ll}+[\d ,.!]*$/u;

/** Leaves out the notes that were typed in the column of names, which pass for rows without a number. */
export function withoutNotes<Row extends RemarkedRow>(rows: readonly Row[]): Row[] {
  const isNumbered = rows.some(({ serial }) => serial !== "");
  const records = rows.filter(({ serial, text, listUnread }) => {
    const [only = "", ...others] = ownColumns.map((column) => Line.parse(text(column))).filter((cell) => cell !== "");
    const isAlone = serial === "" && others.length === 0 && listUnread().length === 0;
    return !(isAlone && sentence.test(only) && (isNumbered || hintsAtRefusal(only, "proposal")));
  });
  return withoutNoteGroups(records);
}

/**
 * Takes the notes between the rows out of their groups, so that no note is asked about the rows below it. A note has no
 * number, the STT runs on across it, and it is not worded as a heading.
 */
function withoutNoteGroups<Row extends RemarkedRow>(rows: readonly Row[]): Row[] {
  const notes = new Set(
    rows.flatMap(({ groups, serial }, index) => {
      const above = rows[index - 1];
      const runsOn = above !== undefined && Number.parseInt(serial, 10) === Number.parseInt(above.serial, 10) + 1;
      return runsOn ? groups.filter((group) => group.row > above.number && isWordedAsNote(group)) : [];
    }),
  );
  return rows.map((row) => ({ ...row, groups: row.groups.filter((group) => !notes.has(group)) }));
}

const isWordedAsNote = ({ level, text }: Group): boolean =>
  level === "plain" && !namesGroup(text) && !opensWithRefusal(text) && readHeading(text, "proposal").isDoubtful;

/** Reads what a sheet says that is not known to be harmless: about each row, and in footnotes that name nobody. */
export function readListRemarks(
  table: NamedTable,
  header: SheetHeader,
  rows: readonly RemarkedRow[],
  award?: AwardCode,
) {
  const names = new Map(rows.map(({ number, text }) => [number, text("name") || text("unit")]));
  const notes = readSheetNotes(table, header, names, "proposal");
  const readRow = createRowRemarkReader(rows, ownColumns, notes, "proposal", award);
  const findRemark = (row: RemarkedRow) =>
    formatDoubts([...readRow(row), ...row.groups.map(({ text }) => readHeading(text, "proposal"))]);

  // A title and a tab are free text, and head the sheet that she chose, so only a hint at a refusal counts in them.
  const tab = hintsAtRefusal(table.name, "proposal") ? [listSheetText.tab(table.name)] : [];
  const footnotes = [...tab, ...selectUnquoted(notes.unnamed, rows).map(quoteFootnote)];
  const doubts = footnotes.flatMap((text) => formatDoubts(readNote(text)) ?? []);
  return { findRemark, footnotes: [...new Set(doubts)], readRows: notes.readRows };
}

/** Leaves out the harmless footnotes, and the headings that the rows below them quote already. */
function selectUnquoted(footnotes: readonly Footnote[], rows: readonly RemarkedRow[]): Footnote[] {
  const headings = new Map(rows.flatMap(({ groups }) => groups.map(({ row, text }) => [row, Line.parse(text)])));
  const isHeading = ({ row, text }: Footnote) =>
    headings.has(row) && !/\p{L}{2}/u.test(text.replace(headings.get(row) ?? "", "").replace(/^[IVX]+/u, ""));
  return footnotes
    .filter((footnote) => footnote.cell !== undefined || !isHeading(footnote))
    .filter(({ text }) => readNote(text).some(({ isDoubtful }) => isDoubtful));
}

const readNote = (text: string): Remark[] => readRemarkCells([{ heading: "", text }], "proposal");

function formatDoubts(remarks: readonly Remark[]): string | undefined {
  const doubts = remarks.filter(({ isDoubtful }) => isDoubtful);
  return doubts.length === 0 ? undefined : Line.parse(joinRemarks(doubts, maxRemarkChars).replaceAll(/[[\]]/gu, " "));
}
