import { InvalidFile } from "../../invalid-file.ts";
import type { WordElement } from "../../word/element-tree.ts";
import { findNumber, findOperand, type Modifier, sprm } from "../modifiers.ts";
import { hasFlag } from "../structures.ts";
import { isDrawnBorder, shadingBytes, translateShading } from "./colours.ts";
import { createElement, createParent, createValue } from "./create-element.ts";

/** A paragraph of a story. The file has no tables, only paragraphs that end a cell or a row ([MS-DOC] §2.4.3). */
export type Paragraph = {
  readonly element: WordElement;
  /** Those of a row's end describe the row. */
  readonly modifiers: readonly Modifier[];
  readonly hasCellMark: boolean;
  /** A tracked change removes the paragraph's mark, or the row that it ends. */
  readonly isMarkDeleted: boolean;
};

type Row = {
  readonly cells: readonly (readonly WordElement[])[];
  readonly modifiers: readonly Modifier[];
  readonly isDeleted: boolean;
};

/** A table while it is read: its finished rows, the finished cells of the next row, and the next cell's content. */
type OpenTable = { readonly rows: Row[]; cells: WordElement[][]; blocks: WordElement[] };

/** The readers of tables are recursive. */
const maxDepth = 20;

/** Gathers the paragraphs of a story into its paragraphs and tables. */
export function gatherTables(paragraphs: Iterable<Paragraph>): WordElement[] {
  const story: WordElement[] = [];
  const open: OpenTable[] = [];

  const closeTables = (depth: number) => {
    while (open.length > depth) {
      const table = open.pop();
      if (table) (open.at(-1)?.blocks ?? story).push(translateTable(listRows(table)));
    }
  };

  for (const paragraph of paragraphs) {
    const depth = readDepth(paragraph.modifiers);
    closeTables(depth);
    while (open.length < depth) open.push({ rows: [], cells: [], blocks: [] });

    const table = open.at(-1);
    if (table) addParagraph(table, paragraph, depth > 1);
    else story.push(paragraph.element);
  }
  closeTables(0);
  return story;
}

function readDepth(modifiers: readonly Modifier[]): number {
  const depth = Math.max(findNumber(modifiers, sprm.PItap) ?? 0, findNumber(modifiers, sprm.PFInTable) === 1 ? 1 : 0);
  if (depth > maxDepth) throw new InvalidFile("damaged", "table");
  return depth;
}

function addParagraph(table: OpenTable, paragraph: Paragraph, isNested: boolean): void {
  const { element, modifiers, hasCellMark, isMarkDeleted } = paragraph;
  const endsRow = findNumber(modifiers, isNested ? sprm.PFInnerTtp : sprm.PFTtp) === 1;
  const endsCell = isNested ? findNumber(modifiers, sprm.PFInnerTableCell) === 1 : hasCellMark;

  if (!endsRow) table.blocks.push(element);
  if ((endsCell || endsRow) && table.blocks.length > 0) {
    table.cells.push(table.blocks);
    table.blocks = [];
  }
  if (endsRow) {
    // LibreOffice also marks a row's end as deleted if a deletion follows it. A deleted row keeps no text.
    const isDeleted = isMarkDeleted && !table.cells.flat().some(hasRun);
    table.rows.push({ cells: table.cells, modifiers, isDeleted });
    table.cells = [];
  }
}

const hasRun = ({ name, children }: WordElement): boolean => name === "r" || children.some(hasRun);

/** A row without an end keeps its text. */
function listRows({ rows, cells, blocks }: OpenTable): Row[] {
  const rest = blocks.length > 0 ? [...cells, blocks] : cells;
  return rest.length > 0 ? [...rows, { cells: rest, modifiers: [], isDeleted: false }] : rows;
}

function translateTable(rows: readonly Row[]): WordElement {
  const columns = numberColumns(rows.filter(({ isDeleted }) => !isDeleted).flatMap(listEdges));
  const style = findNumber(rows[0]?.modifiers ?? [], sprm.TIstd);
  return createParent("tbl", [
    createParent("tblPr", [createValue("tblStyle", style)]),
    ...rows.map((row) => translateRow(row, columns)),
  ]);
}

/** Lists the left edge of each cell and the right edge of the last, in twips. */
function listEdges({ modifiers, cells }: Row): number[] {
  const definition = findOperand(modifiers, sprm.TDefTable);
  // After a fast save, the definition may be that of the row before its cells changed.
  if (definition?.[0] !== cells.length) return [];
  return Array.from({ length: cells.length + 1 }, (_, index) => definition.readInt16LE(1 + index * 2));
}

/** Rounding moves the same edge by a few twips from row to row. */
const maxDriftTwips = 10;

/** Each row has edges of its own. Returns the column of the table's grid that begins at each. */
function numberColumns(edges: readonly number[]): ReadonlyMap<number, number> {
  const columns = new Map<number, number>();
  let column = -1;
  let columnStart = -Infinity;

  for (const edge of [...new Set(edges)].toSorted((left, right) => left - right)) {
    if (edge - columnStart > maxDriftTwips) {
      column += 1;
      columnStart = edge;
    }
    columns.set(edge, column);
  }
  return columns;
}

function translateRow(row: Row, columns: ReadonlyMap<number, number>): WordElement {
  const starts = listEdges(row).map((edge) => columns.get(edge) ?? 0);
  const cells = row.cells.map((blocks, index) => {
    const span = (starts[index + 1] ?? 0) - (starts[index] ?? 0);
    const properties = starts.length > 0 ? translateCellProperties(row, index) : [];
    return createParent("tc", [createParent("tcPr", [createValue("gridSpan", span), ...properties]), ...blocks]);
  });

  const properties = createParent("trPr", [
    createValue("gridBefore", starts[0]),
    row.isDeleted && createElement("del"),
  ]);
  return createParent("tr", [properties, ...cells]);
}

const cellRecordBytes = 20;
const mergeFlags = { continuesLeft: 0x2, isInColumnMerge: 0x20, startsColumnMerge: 0x40 };

function translateCellProperties({ modifiers, cells }: Row, index: number): (WordElement | false | undefined)[] {
  // The records follow the edges, and may stop before the last cell.
  const records = findOperand(modifiers, sprm.TDefTable)?.subarray(1 + (cells.length + 1) * 2);
  const flags = records?.[index * cellRecordBytes] ?? 0;
  const continuesAbove = hasFlag(flags, mergeFlags.isInColumnMerge) && !hasFlag(flags, mergeFlags.startsColumnMerge);

  return [
    hasFlag(flags, mergeFlags.continuesLeft) && createElement("hMerge"),
    continuesAbove && createElement("vMerge"),
    translateShading(findCellShading(modifiers, index)),
    hasDiagonal(modifiers, index) && createParent("tcBorders", [createElement("tl2br")]),
  ];
}

const shadingCodes = [sprm.TDefTableShd, sprm.TDefTableShd2nd, sprm.TDefTableShd3rd];
const shadingsPerModifier = 22;

function findCellShading(modifiers: readonly Modifier[], index: number): Buffer | undefined {
  const pick = (list: Buffer | undefined, place: number, size: number) =>
    list?.subarray(place * size, (place + 1) * size);

  const list = findOperand(modifiers, shadingCodes[Math.floor(index / shadingsPerModifier)] ?? 0);
  if (list) return pick(list, index % shadingsPerModifier, shadingBytes.new);
  return pick(findOperand(modifiers, sprm.TDefTableShd80), index, shadingBytes.old);
}

const diagonalFlags = 0x30;

/** The operand names a range of cells, their sides and the border. */
function hasDiagonal(modifiers: readonly Modifier[], index: number): boolean {
  const border = modifiers.findLast(({ code, operand }) => {
    const [first = 0, end = 0, sides = 0] = operand;
    return code === sprm.TSetBrc && index >= first && index < end && hasFlag(sides, diagonalFlags);
  });
  return border !== undefined && isDrawnBorder(border.operand.subarray(3));
}
