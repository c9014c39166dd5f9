import type { WordAside, WordBlock, WordSpan } from "#schemas/documents/word-text.ts";
import {
  findChild,
  isRemoved,
  listChildren,
  listContent,
  listDescendants,
  readValue,
  type WordElement,
} from "./element-tree.ts";
import { tabGap } from "./elements.ts";
import type { ListCounter, ListLabel } from "./numbering.ts";
import { readRuns, type RunContext } from "./runs.ts";
import { createSpanWriter, decodeCharacter, textOf } from "./spans.ts";
import { isEmptyLine } from "./stacked-rows.ts";
import { findInherited, isShaded } from "./styles.ts";
import { readTable } from "./tables.ts";

export type BlockContext = RunContext & { readonly countListItem: ListCounter };

/** Reads the paragraphs and tables of the body, or of a text box, note, header or footer. */
export function readBlocks(container: WordElement | undefined, context: BlockContext): WordBlock[] {
  return readWithEmptyLines(container, context).filter((block) => !isEmptyLine(block));
}

/** In a cell, an empty line may keep a figure level with its item. */
function readWithEmptyLines(container: WordElement | undefined, context: BlockContext): WordBlock[] {
  const elements = joinRemovedBreaks(listContent(container));
  return Array.from(context.limit.iterate(elements), (element) => readBlock(element, context)).flat();
}

export const toAside = (aside: WordAside, blocks: readonly WordBlock[]): WordBlock[] =>
  blocks.length > 0 ? [{ kind: "aside", aside, blocks }] : [];

/** Where a tracked change removes the end of a paragraph, its content begins the next one. */
function* joinRemovedBreaks(elements: readonly WordElement[]): Generator<WordElement> {
  let carried: WordElement[][] = [];
  for (const [index, element] of elements.entries()) {
    if (hasRemovedEnd(element) && elements[index + 1]?.name === "p") {
      carried.push(listContent(element));
      continue;
    }
    yield carried.length === 0 ? element : { ...element, children: [...carried.flat(), ...element.children] };
    carried = [];
  }
}

const hasRemovedEnd = (paragraph: WordElement): boolean => isRemoved(findChild(paragraph, "pPr", "rPr"));

function readBlock(element: WordElement, context: BlockContext): WordBlock[] {
  if (element.name === "p") return readParagraph(element, context);
  if (element.name === "tbl") {
    context.limit.countElement();
    return readTable(element, context, (cell, surroundings) =>
      readWithEmptyLines(cell, { ...context, ...surroundings }),
    );
  }

  // An equation or an unknown element may stand between paragraphs.
  const { spans, textBoxes } = readRuns([element], context);
  return [...toParagraph(spans), ...readTextBoxes(textBoxes, context)];
}

const emptyLine: WordBlock = { kind: "paragraph", spans: [], listLevel: 0 };

function readParagraph(paragraph: WordElement, outer: BlockContext): WordBlock[] {
  const paragraphStyles = outer.styles.listChain("paragraph", readValue(paragraph, "pPr", "pStyle"));
  const hasBackground = outer.hasBackground || isShaded(findInherited([paragraph, ...paragraphStyles], "pPr", "shd"));
  const context = { ...outer, paragraphStyles, hasBackground };

  const { spans, textBoxes } = readRuns(listContent(paragraph), context);
  if (spans.length === 0 && !takesLineWhenEmpty(paragraph, context)) return [];

  const label = context.countListItem(paragraph, paragraphStyles);
  const labelSpans = label ? readLabel(label, paragraph, context) : [];
  if (spans.length + labelSpans.length === 0)
    return [paragraph, ...listDescendants(paragraph, "br", "cr")].map(() => emptyLine);
  return [...toParagraph(prependLabel(labelSpans, spans), label?.level), ...readTextBoxes(textBoxes, outer)];
}

/** An empty paragraph still has its number, as in the column STT, unless Word does not show it at all. */
function takesLineWhenEmpty(paragraph: WordElement, context: BlockContext): boolean {
  if (hasRemovedEnd(paragraph) || findChild(paragraph, "pPr", "sectPr")) return false;
  return !context.styles.resolveFormat(listChildren(paragraph, "pPr"), context).isHidden;
}

/** A label has the format of its level, and else that of its paragraph's end. */
function readLabel(
  { text, isBullet, definition }: ListLabel,
  paragraph: WordElement,
  context: BlockContext,
): WordSpan[] {
  const format = context.styles.resolveFormat([definition, ...listChildren(paragraph, "pPr")], context);
  if (context.styles.resolveFormat([definition], context).isHidden) return [];

  const spans = createSpanWriter(context.limit, context.decodeLegacyText);
  if (text === undefined) spans.addOmission(isBullet ? "symbol" : "number");
  else if (isBullet)
    spans.addSign(`${Array.from(text, (sign) => decodeCharacter(sign, format) ?? "•").join("")} `, format);
  else spans.addText(`${text} `, format);
  return spans.finish();
}

/** Item 1 with the text "250 hộ" must not read as "1 250 hộ". */
function prependLabel(label: readonly WordSpan[], spans: readonly WordSpan[]): WordSpan[] {
  const areFiguresAdjacent = /\d $/u.test(textOf(label.at(-1))) && /^ *\d/u.test(textOf(spans[0]));
  const gap: WordSpan[] = areFiguresAdjacent ? [{ kind: "text", text: tabGap, formats: [] }] : [];
  return [...label, ...gap, ...spans];
}

const toParagraph = (spans: readonly WordSpan[], listLevel = 0): WordBlock[] =>
  spans.length > 0 ? [{ kind: "paragraph", spans, listLevel }] : [];

/** A text box may have a fill of its own, and takes no format from the table around it. */
const readTextBoxes = (boxes: readonly WordElement[], context: BlockContext): WordBlock[] =>
  boxes.flatMap((box) => toAside("textBox", readBlocks(box, { ...context, tableStyles: [], hasBackground: true })));
