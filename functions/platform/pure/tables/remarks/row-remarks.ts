import type { NamedTable } from "#schemas/documents/table.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { columnName } from "../cells.ts";
import type { Header } from "../find-header.ts";
import { isSerialLabel } from "../match-headings.ts";
import type { SheetDataRow, TableSpec } from "../rows-by-header.ts";
import { type AttachedCell, mapAttachedCells } from "./attached-cells.ts";
import { mentionsRefusal, type Roster, statesRefusal } from "./plain-refusals.ts";
import { maxQuoteChars, type Quote } from "./quote-remarks.ts";
import { gapText, isFactHeading, isNotesHeading, isStatusHeading, isTick } from "./remark-columns.ts";

/** A sheet with the layout that was found in it. */
export type Sheet<Column extends string> = {
  readonly table: NamedTable;
  readonly spec: TableSpec<Column>;
  readonly header: Header<Column>;
};

/** A text that keeps its row off the list, and the heading or address of its cell. */
export type Refusal = { readonly place: string; readonly text: string };

export type RowRemark = Pick<Quote, "isNote" | "label" | "source" | "text"> & {
  readonly refusal?: Refusal | undefined;
};

export const hasLetters = (text: string): boolean => /\p{L}/u.test(text);

/** Creates the search for a record's remarks: in its unread columns, its comments and its own cells. */
export function createRowReader<Column extends string>(
  sheet: Sheet<Column>,
  records: readonly SheetDataRow<Column>[],
  roster: Roster,
): (row: SheetDataRow<Column>) => RowRemark[] {
  const attached = mapAttachedCells(sheet.table, sheet.header);
  const listCells = (row: SheetDataRow<Column>): AttachedCell[] => [
    ...row.listUnread(),
    ...(attached.get(row.number) ?? []),
  ];

  const columns = new Map(
    [...Map.groupBy(records.flatMap(listCells), ({ heading }) => heading)].map(([heading, cells]) => {
      const hasFewWords = isFew(
        cells.filter(({ text }) => hasLetters(text)),
        records,
      );
      return [heading, createColumnReader(heading, hasFewWords, roster)];
    }),
  );
  const approvals = [...columns].flatMap(([heading, { isApproval }]) => (isApproval ? heading : []));
  const ownReaders = (sheet.spec.remarkedColumns ?? []).map((column) =>
    createOwnCellReader(sheet.spec, column, records, roster),
  );

  const readCell = ({ comment, heading, text }: AttachedCell) =>
    comment ? readComment({ ...comment, text }, sheet.header, roster) : (columns.get(heading)?.read(text) ?? []);

  return (row) => {
    const cells = listCells(row);
    const gaps = approvals.filter((heading) => !cells.some((cell) => cell.heading === heading));
    return [
      ...cells.flatMap(readCell),
      ...ownReaders.flatMap((read) => read(row)),
      ...gaps.map((heading) => ({ source: heading, isNote: true, label: heading, text: gapText })),
    ];
  };
}

const isFew = (some: readonly unknown[], records: readonly unknown[]): boolean => some.length * 2 < records.length;

/** Words are a remark under any heading if few rows have them, as in a column of phone numbers. */
function createColumnReader(heading: string, hasFewWords: boolean, roster: Roster) {
  const words = normaliseForSearch(heading).replace(/^dang /u, "");
  // It marks the rows that belong, as "Đạt" does. "Khen thưởng" may list earlier awards.
  const isApproval = !words.startsWith("khen") && statesRefusal(`khong ${words}`, roster);
  const isAboutRow = isApproval || isStatusHeading(heading);
  const isFact = isFactHeading(heading);
  const label = isNotesHeading(heading) ? undefined : heading;

  const quote = (text: string, refuses = false): RowRemark[] => [
    { source: heading, isNote: isAboutRow, label, text, refusal: refuses ? { place: heading, text } : undefined },
  ];

  const readCell = (text: string): RowRemark[] => {
    const answer = normaliseForSearch(text);
    if (isTick(text) || answer === "co") return isApproval || isFact ? [] : quote(text, statesRefusal(heading, roster));
    if (answer === "khong" && isApproval) return quote(text, true);
    // A bare number counts only where its heading gives it a meaning, as "Ngày giải thể" does.
    if (answer === "0") return isApproval ? quote(text) : [];
    if (!hasLetters(text)) return isMark(text) || mentionsRefusal(heading, roster.kind) ? quote(text) : [];

    const isUsualFact = isFact && !hasFewWords && !mentionsRefusal(text, roster.kind);
    return isUsualFact ? [] : quote(text, isAboutRow && statesRefusal(text, roster));
  };

  // The thousands of cells in a column of a long list have few different texts.
  const known = new Map<string, RowRemark[]>();
  return { isApproval, read: (text: string) => known.getOrInsertComputed(text, readCell) };
}

/** A question mark, a star or a cross may be all that marks a row. */
const isMark = (text: string): boolean => /^\(?[?*!×✗✘❌]+\)?$/u.test(text);

function readComment<Column extends string>(
  { row, column, text }: NonNullable<AttachedCell["comment"]>,
  { indexes, labels }: Header<Column>,
  roster: Roster,
): RowRemark[] {
  if (!hasLetters(text)) return [];

  const heading = labels[column] ?? "";
  const isOwnCell = indexes.values().some((own) => own.includes(column));
  const refuses = (isOwnCell || isSerialLabel(heading) || isStatusHeading(heading)) && statesRefusal(text, roster);
  return [
    {
      source: "comment",
      isNote: true,
      text,
      refusal: refuses ? { place: `${columnName(column)}${row}`, text } : undefined,
    },
  ];
}

/** A remark may fill a cell of the record itself, or end it as in "HTX Sen (đã giải thể)". */
function createOwnCellReader<Column extends string>(
  spec: TableSpec<Column>,
  column: Column,
  records: readonly SheetDataRow<Column>[],
  roster: Roster,
) {
  const source = spec.headings[column].title;
  const isFact = isFactHeading(source);
  // Most addresses of a list may end with their former district, and achievements have dashes and lines of their own.
  const hasFewBrackets = isFew(
    records.filter(({ text }) => text(column).endsWith(")")),
    records,
  );
  const isAside = (text: string, ending: string) =>
    text.endsWith(")") ? !isFact || hasFewBrackets : !isFact && /^\p{Ll}/u.test(ending);

  return (row: SheetDataRow<Column>): RowRemark[] => {
    const text = row.text(column);
    const tail = text.slice(-maxQuoteChars).toWellFormed();
    const ending = /(?:\(|\n| [-–] )([^(\n]+)$/u.exec(tail)?.[1]?.replace(/\)$/u, "") ?? "";

    const stated = column === spec.key ? ending : text;
    if (statesRefusal(stated, roster)) return [{ source, text: stated, refusal: { place: "", text: stated } }];
    if (hasLetters(ending) && isAside(text, ending)) return [{ source, label: source, text: `… ${ending}` }];
    if (!mentionsRefusal(tail, roster.kind)) return [];
    return [{ source, label: source, text: tail === text ? text : `…${tail.slice(1)}` }];
  };
}
