import type { Table, TableCell, TableNote, UnreadableFile } from "#schemas/documents/table.ts";
import { convertLegacyFont, detectLegacyFont } from "#schemas/values/legacy-fonts.ts";
import { cellText, columnName, isFilled } from "./cells.ts";
import { findNameParts, findSecondAddresses, findSecondNames, findUnreadColumns, type TableLayout } from "./columns.ts";
import { findRecords, mayHeadGroup, type RowShape } from "./data-rows.ts";
import { findPlaceholders, findSplitRows } from "./doubtful-cells.ts";
import { explainHeader } from "./explain-header.ts";
import { findHeader, type Header, type HeaderSpec, isHiddenColumn, isSerialLabel } from "./find-header.ts";
import { enterGroup, type Group, readGroup } from "./groups.ts";
import { type ResolvedRow, resolveMergedRows } from "./merged-rows.ts";
import { findUnnumbered } from "./numbering.ts";
import { type ProblemCell, findProblemCells, findShiftedRows } from "./problem-cells.ts";
import { findRepeatedHeaders } from "./repeated-headers.ts";
import { dropStruckRows } from "./struck-rows.ts";
import { buildNote } from "./table-notes.ts";

/** Describes a kind of table: people, cooperatives or a scoring scale. */
export type TableSpec<Column extends string> = HeaderSpec<Column> & {
  /** The column that names a record. */
  readonly key: Column;
  /** Columns that a record fills, and a group heading or a total does not. */
  readonly details: readonly Column[];
  /** Any two of these mark a record as well, in a list that leaves `details` out. */
  readonly otherDetails?: readonly Column[];
  readonly maxRows: number;
  /** Sheets of the template that hold instructions and examples. */
  readonly helpSheets: readonly string[];
};

/** A record of an uploaded table, with its cells accessible by column name. */
export type SheetDataRow<Column extends string> = {
  /** The 1-based row number, as the spreadsheet program shows it. */
  readonly number: number;
  /** Returns the displayed text, in Unicode, with the parts of a split column joined. */
  readonly text: (column: Column) => string;
  readonly cell: (column: Column) => TableCell | undefined;
  /** Returns a cell's address, such as `B7`, or only the row number if the column is missing. */
  readonly at: (column: Column) => string;
  /** Its text in the column that numbers the rows, if there is one. */
  readonly serial: string;
  /** It lacks the number that the rows around it have, so it may continue the row above. */
  readonly isUnnumbered: boolean;
  /** The group headings that it stands under, outermost first. They may change what it means. */
  readonly groups: readonly Group[];
  /** Lists its visible cells in the columns that are not read. */
  readonly listUnread: () => readonly { readonly heading: string; readonly text: string }[];
};

/** Why an upload was refused before its records were validated. */
export type TableRefusal =
  | UnreadableFile
  | ReturnType<typeof explainHeader>
  | { readonly outcome: "empty" | "none" | "too-many" }
  | { readonly outcome: "cells"; readonly cells: readonly ProblemCell[] };

/** The records of an upload or its refusal, with what was skipped or converted. */
export type TableReading<Column extends string> = { readonly notes: readonly TableNote[] } & (
  | { readonly outcome: "read"; readonly rows: readonly SheetDataRow<Column>[] }
  | TableRefusal
);

type Indexes<Column> = ReadonlyMap<Column, readonly number[]>;

/** Finds a table's header and returns the records that a reader sees below it. */
export function readRowsByHeader<Column extends string>(table: Table, spec: TableSpec<Column>): TableReading<Column> {
  const header = findHeader(table, spec);
  if (!header || header.missing.length + header.ambiguous.length > 0)
    return { ...explainHeader(table, spec, header), notes: [] };

  const headerEnd = header.rows.at(-1)?.number ?? 0;
  const [keyIndex = 0] = header.indexes.get(spec.key) ?? [];
  const columns = [...header.indexes.values()];
  const serialIndex = header.labels.findIndex(isSerialLabel);
  const resolved = resolveMergedRows(table, { headerEnd, columns, keyIndex, serialIndex });
  const { body, notes: struckNotes } = dropStruckRows(table, resolved, header.indexes.get(spec.key) ?? []);

  const isHidden = memoiseByIndex((index) => isHiddenColumn(table, index));
  const layout = { spec, header, isHidden };
  const repeated = findRepeatedHeaders(table, body, layout);
  const shapes = body.map((row) => describeRow(row, layout, repeated.numbers.has(row.number)));
  const isRecord = findRecords(shapes);
  const records = body.filter((_, index) => isRecord[index]);
  if (records.length > spec.maxRows) return { outcome: "too-many", notes: [] };

  const name = findNameParts(records, layout);
  const indexes = new Map(header.indexes).set(spec.key, name.parts);
  const converted: TableNote["examples"] = [];
  const unread = findUnreadColumns(records, header, indexes);
  const visibleUnread = unread.filter((index) => !isHidden(index));

  let groups: readonly Group[] = findFirstGroups(table, header.rows[0]?.number ?? 0);
  let followsRecord = false;
  const entries = body.flatMap((row, index) => {
    const shape = shapes[index];
    if (isRecord[index] !== true) {
      const group = shape && mayHeadGroup(shape) ? readGroup(row.number, shape.texts) : undefined;
      if (group) [groups, followsRecord] = [enterGroup(groups, group, followsRecord), false];
      return [];
    }
    followsRecord = true;
    const listUnread = () =>
      visibleUnread
        .filter((at) => isFilled(row.cells[at]))
        .map((at) => ({ heading: header.labels[at] ?? "", text: convertLegacyFont(cellText(row.cells[at])) }));
    const record = {
      ...toDataRow(row, { spec, indexes, converted }),
      serial: cellText(row.cells[serialIndex]),
      groups,
      listUnread,
    };
    return [{ record, row, name: record.text(spec.key), hasAllDetails: shape?.details === "all" }];
  });

  const byGroup = isHidden(serialIndex) ? [] : [...Map.groupBy(entries, ({ record }) => record.groups).values()];
  const unnumbered = new Set(byGroup.flatMap((group) => findUnnumbered(group, serialIndex)));
  const rows = entries.map(({ record }) => ({ ...record, isUnnumbered: unnumbered.has(record.number) }));

  const describeColumn = (index: number) => ({
    at: columnName(index),
    text: header.labels[index] ?? "",
  });
  const hiddenRows = table.rows.filter(({ hidden, number }) => hidden && number > headerEnd);
  const skipped = body.flatMap(({ number }, index) => {
    const text = shapes[index]?.texts.join(" ") ?? "";
    // Templates come with numbered empty rows.
    const isBlank = shapes[index]?.hasValues === false && /^\d*$/u.test(text);
    return isRecord[index] === true || isBlank ? [] : [{ at: String(number), text }];
  });
  const joined = [...indexes.values()].filter(({ length }) => length > 1).flat();
  const notes = [
    ...struckNotes,
    ...buildNote("split-cells", table.delimited ? findSplitRows(records, header) : []),
    ...buildNote("placeholders", findPlaceholders(records, indexes)),
    ...buildNote(
      "hidden-rows",
      hiddenRows.map(({ number, cells }) => ({
        at: String(number),
        text: cellText(cells[keyIndex]),
      })),
    ),
    ...buildNote("hidden-columns", unread.filter(isHidden).map(describeColumn)),
    ...buildNote("other-columns", visibleUnread.map(describeColumn)),
    ...buildNote("other-rows", skipped),
    ...buildNote("joined-columns", joined.map(describeColumn)),
    ...buildNote("legacy-font", converted),
  ];

  const cells = [
    ...repeated.problems,
    ...name.problems,
    ...findSecondNames(records, layout),
    ...findSecondAddresses(records, layout),
    ...(table.delimited ? findShiftedRows(records, header) : []),
    ...findProblemCells(records, indexes, spec.key),
  ];
  if (cells.length > 0) return { outcome: "cells", cells, notes };
  return rows.length === 0 ? { outcome: "empty", notes } : { outcome: "read", rows, notes };
}

/** A table's first group may be named above its header, where only numbering tells it from a title. */
function findFirstGroups({ rows }: Table, headerStart: number): Group[] {
  const above = rows.findLast(({ number, hidden }) => number < headerStart && !hidden);
  const group = above && readGroup(above.number, above.cells.filter(isFilled).map(cellText));
  return group?.level === "roman" || group?.level === "letter" ? [group] : [];
}

function memoiseByIndex(compute: (index: number) => boolean) {
  const results: boolean[] = [];
  return (index: number): boolean => (results[index] ??= compute(index));
}

function describeRow<Column extends string>(
  { cells, isBanner }: ResolvedRow,
  { spec, header, isHidden }: TableLayout<Column>,
  isHeader: boolean,
): RowShape {
  const hasValue = (column: Column): boolean =>
    header.indexes.get(column)?.some((index) => isFilled(cells[index])) ?? false;
  const hasOtherDetails = (spec.otherDetails ?? []).filter(hasValue).length > 1;
  const details = (hasOtherDetails ? spec.details : spec.details.filter(hasValue)).length;
  const values = [...header.indexes.values()].flat().filter((index) => isFilled(cells[index]));
  const repeats = (line: Header<Column>["rows"][number]): boolean =>
    values.length > 1 && values.every((index) => cells[index] === line.cells[index]);

  return {
    texts: cells
      .filter((_, index) => !isHidden(index))
      .filter(isFilled)
      .map((cell) => cellText(cell) || "="),
    hasValues: values.length > 0,
    details: gradeDetails(details, spec.details.length),
    isBanner,
    repeatsHeader: isHeader || header.rows.some(repeats),
  };
}

function gradeDetails(filledCount: number, detailCount: number): RowShape["details"] {
  if (filledCount === 0) return "none";
  return filledCount === detailCount ? "all" : "some";
}

function toDataRow<Column extends string>(
  { number, cells }: ResolvedRow,
  context: {
    readonly spec: TableSpec<Column>;
    readonly indexes: Indexes<Column>;
    /** Receives the cells that were converted from a legacy font. */
    readonly converted: TableNote["examples"];
  },
): Omit<SheetDataRow<Column>, "groups" | "isUnnumbered" | "listUnread" | "serial"> {
  const { spec, indexes, converted } = context;
  const at = (column: Column): string => {
    const [index] = indexes.get(column) ?? [];
    return `${index === undefined ? "" : columnName(index)}${number}`;
  };
  const written = spec.columns.map((column) =>
    (indexes.get(column) ?? [])
      .map((index) => cellText(cells[index]))
      .filter((part) => part !== "")
      .join(spec.headings[column].separator ?? " "),
  );
  // One short name is too little to tell its font; the whole row usually shares it.
  const font = detectLegacyFont(written.join(" "));
  const texts = spec.columns.map((column, index) => {
    const text = convertLegacyFont(written[index] ?? "", font);
    if (text !== written[index]) converted.push({ at: at(column), text });
    return text;
  });
  return {
    number,
    at,
    text: (column) => texts[spec.columns.indexOf(column)] ?? "",
    cell: (column) => cells[indexes.get(column)?.[0] ?? -1],
  };
}
