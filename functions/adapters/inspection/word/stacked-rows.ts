import type { WordBlock, WordCell, WordSpan } from "#schemas/documents/word-text.ts";
import { isLetterheadText } from "./letterhead.ts";
import { textOf } from "./spans.ts";
import type { TextLimit } from "./text-limit.ts";

type Row = readonly WordCell[];

/** A cell's lines up to its last text. Undefined is an empty line. */
type Stack = readonly (WordBlock | undefined)[];

const mark: WordBlock = { kind: "paragraph", spans: [{ kind: "omission", omitted: "alignment" }], listLevel: 0 };

/** A number with its unit, or a tick. A list's label, such as "1. Cà phê", is neither. */
const figure = /^(?!\d+[.)] )[-+–(<>≤≥~ ]{0,3}\d.{0,24}$|^[x✓✔☑☒]$/iu;

/** These count as figures too: "đạt 820 tấn", a yes or no, a grade, or an award. */
const resultInWords =
  /^(?:đạt|vượt|tăng|giảm|trên|hơn|gần|khoảng) \d|^(?:có|không|chưa|đạt|tốt|khá|xuất sắc|hoàn thành|(?:bằng|giấy) khen)$/iu;

/** A longer line may wrap in Word, and so stand beside several lines of the next cell. */
const maxUnwrappedLength = 30;

export const isEmptyLine = (block: WordBlock): boolean =>
  block.kind === "paragraph" && block.spans.every((span) => span.kind === "text" && span.text.trim() === "");

/**
 * People type several items into one cell, and their figures into the next. Each such line gets a row of its own, so
 * that it stays level however a phone wraps it. If the cells' lines do not pair up, their level also depends on how Word
 * wraps and spaces them, so the table is marked.
 */
export function layOutTable(rows: readonly Row[], limit: TextLimit): WordBlock[] {
  const judged = rows.map((row, index) => {
    const stacking = judgeStacking(row, index === 0 && rows.length > 1);
    return { stacking, parts: stacking === "none" ? [row.map(withoutEmptyLines)] : splitRow(row, limit) };
  });

  const countParts = (from: number, count: number) =>
    judged.slice(from, from + count).reduce((sum, { parts }) => sum + parts.length, 0);
  const laidOut = judged.flatMap(({ parts }, index) =>
    parts.map((cells) =>
      cells.map(({ isLine, ...cell }) => (isLine ? cell : { ...cell, rowSpan: countParts(index, cell.rowSpan) })),
    ),
  );

  const table: WordBlock = { kind: "table", rows: laidOut };
  return judged.some(({ stacking }) => stacking === "uncertain") ? [mark, table] : [table];
}

function judgeStacking(row: Row, isHeading: boolean): "none" | "paired" | "uncertain" {
  const stacks = row.map(toStack).filter((stack) => stack.length > 1);
  if (stacks.every((stack) => listTexts(stack).length < 2)) return "none";

  const hasFigures = stacks.some(isMostlyFigures);
  if (!hasFigures && (isHeading || isLetterhead(stacks))) return "none";
  if (row.some(isStackedBesideRows)) return "uncertain";
  if (stacks.length === 1) return hasFigures && row.some(isOneLongLine) ? "uncertain" : "none";

  const patterns = new Set(stacks.map((stack) => stack.map((line) => line !== undefined).join()));
  if (patterns.size === 1) return "paired";
  return hasFigures || stacks.some((stack) => stack.includes(undefined)) ? "uncertain" : "none";
}

/** The lines of a merged cell may stand level with the rows that it spans. */
function isStackedBesideRows(cell: WordCell): boolean {
  const stack = toStack(cell);
  return cell.rowSpan > 1 && listTexts(stack).length > 1 && (isMostlyFigures(stack) || stack.includes(undefined));
}

function isMostlyFigures(stack: Stack): boolean {
  const texts = listTexts(stack).filter((text) => !/^[-–—.…]*$/u.test(text));
  return texts.filter((text) => figure.test(text) || resultInWords.test(text)).length > texts.length / 2;
}

/** Letterheads and signatures are laid out as tables too. */
const isLetterhead = (stacks: readonly Stack[]): boolean =>
  stacks.every((stack) => listTexts(stack).some((text) => isLetterheadText(text) || signing.test(text)));

const signing =
  /^\((?:chữ )?ký|^[- ]*lưu ?:|^(?:người (?:báo cáo|lập|viết)|xác nhận|thủ trưởng|giám đốc|chủ tịch|chủ trì|thư ký|[tk][mt]\.)/iu;

function isOneLongLine(cell: WordCell): boolean {
  const [first = "", ...others] = listTexts(toStack(cell));
  return others.length === 0 && first.length > maxUnwrappedLength;
}

const listTexts = (stack: Stack): string[] =>
  stack.flatMap((line) => (line?.kind === "paragraph" ? line.spans.map(textOf).join("").trim() : []));

function toStack({ blocks }: WordCell): Stack {
  const lines = blocks.flatMap(splitAtBreaks).map((line) => (isEmptyLine(line) ? undefined : line));
  return lines.slice(0, lines.findLastIndex((line) => line !== undefined) + 1);
}

function splitAtBreaks(block: WordBlock): WordBlock[] {
  if (block.kind !== "paragraph") return [block];

  const lines: WordSpan[][] = [[]];
  for (const span of block.spans) {
    const parts = span.kind === "text" ? span.text.split("\n").map((text) => ({ ...span, text })) : [span];
    lines.at(-1)?.push(...parts.slice(0, 1));
    for (const part of parts.slice(1)) lines.push([part]);
  }
  return lines.map((spans) => ({ ...block, spans }));
}

/** One line of a cell, or a whole cell, which then spans all the lines beside it. */
type CellPart = WordCell & { readonly isLine: boolean };

const withoutEmptyLines = (cell: WordCell): CellPart => ({
  ...cell,
  blocks: cell.blocks.filter((block) => !isEmptyLine(block)),
  isLine: false,
});

/** A lone figure beside a stack stays on the first line, as in Word. Any other cell of one line stays whole. */
function splitRow(row: Row, limit: TextLimit): CellPart[][] {
  const columns = row.map((cell) => {
    const stack = toStack(cell);
    return { cell, stack: cell.rowSpan === 1 && (stack.length > 1 || isMostlyFigures(stack)) ? stack : undefined };
  });
  const filledLines = new Set(columns.flatMap(({ stack = [] }) => stack.flatMap((line, index) => (line ? index : []))));

  const parts = Array.from(limit.iterate([...filledLines].sort((a, b) => a - b)), (line, position) =>
    columns.flatMap(({ cell, stack }): CellPart[] => {
      if (!stack) return position === 0 ? [withoutEmptyLines(cell)] : [];
      limit.countElement();
      return [{ ...cell, blocks: stack[line] ? [stack[line]] : [], isLine: true }];
    }),
  );
  const isComplete = parts.length > 0 && parts.length === filledLines.size;
  return isComplete ? parts : [row.map(withoutEmptyLines)];
}
