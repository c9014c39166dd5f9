import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { WordTextReader } from "#functions/ports/files.ts";
import type { WordBlock, WordCell, WordText } from "#schemas/documents/word-text.ts";
import { Prose } from "#schemas/primitives.ts";
import { createInspectionBudget, defaultInspectionLimits } from "./inspection-budget.ts";
import { InvalidFile } from "./invalid-file.ts";
import { iterateXmlTags, type XmlTag } from "./xml-tags.ts";
import { readZipEntries, readZipEntry } from "./zip-entries.ts";

/** About 80 pages. */
const maxChars = 200_000;
/** What a paragraph, row or cell counts towards `maxChars`, so that empty ones are limited too. */
const elementChars = 10;

/** Elements that hold no visible text: old or duplicate content, and tab stops. */
const skippedElements = new Set(["del", "moveFrom", "Fallback", "tabs", "rPrChange", "pPrChange"]);

const characters = new Map([
  ["tab", " "],
  ["br", "\n"],
  ["cr", "\n"],
  ["noBreakHyphen", "-"],
  ["numPr", "• "],
]);

/** Extracts the paragraphs and tables of a `.docx` file as plain text. */
export const extractWordText: WordTextReader = (bytes) => {
  const budget = createInspectionBudget(defaultInspectionLimits);
  try {
    const entries = readZipEntries(Buffer.from(bytes), budget);
    const body = entries.find(({ name }) => /^word\/document[^/]*\.xml$/.test(name));
    return body && collectBlocks(visibleTags(iterateXmlTags(readZipEntry(body, budget), budget)));
  } catch (error) {
    if (!(error instanceof InvalidFile)) throw error;
    reportHandledError(error, "Read Word text");
    return undefined;
  }
};

function* visibleTags(tags: Iterable<XmlTag>): Generator<XmlTag> {
  let depth = 0;
  for (const tag of tags) {
    if (skippedElements.has(tag.name)) depth += { open: 1, close: -1, empty: 0 }[tag.kind];
    else if (depth === 0) yield tag;
  }
}

const isOn = (tag: XmlTag): boolean => !["0", "false", "off"].includes(tag.attribute("val") ?? "");

/** Joins runs into the text of a paragraph or cell. `add` returns how many characters it added. */
function createTextCollector() {
  let text = "";
  let isBold = true;
  let run = { isBold: false, isHidden: false };

  const add = (tag: XmlTag): number => {
    if (tag.name === "r") run = { isBold: false, isHidden: false };
    if (tag.kind === "close") return 0;
    if (tag.name === "b") run.isBold = isOn(tag);
    if (tag.name === "vanish") run.isHidden = isOn(tag);

    const isText = tag.name === "t" && tag.kind === "open";
    const added = isText ? tag.readContent() : (characters.get(tag.name) ?? "");
    if (run.isHidden) return 0;
    if (isText && added.trim() !== "" && !run.isBold) isBold = false;
    text += added.slice(0, maxChars);
    return added.length;
  };

  const take = () => {
    const taken = { text: Prose.parse(text), isBold };
    [text, isBold, run] = ["", true, { isBold: false, isHidden: false }];
    return taken;
  };

  return { add, take };
}

const countedElements = new Set(["p", "tr", "tc"]);

function collectBlocks(tags: Iterable<XmlTag>): WordText {
  const blocks: WordBlock[] = [];
  const text = createTextCollector();
  const table = createTableCollector(blocks);
  const endParagraph = () => {
    const paragraph = text.take();
    if (paragraph.text === "") return;
    const cell = table.findCurrentCell();
    if (cell) cell.lines.push(paragraph.text);
    else blocks.push({ kind: "paragraph", ...paragraph });
  };

  let chars = 0;
  for (const tag of tags) {
    chars += text.add(tag);
    if (tag.kind === "open" && countedElements.has(tag.name)) chars += elementChars;
    if (chars > maxChars) break;
    if (tag.name === "p") endParagraph();
    table.add(tag);
  }

  endParagraph();
  table.end();
  return { blocks, isTruncated: chars > maxChars };
}

type OpenCell = { readonly lines: string[]; span: number };

/** Appends each table to `blocks` when it ends. A nested table becomes lines of the cell that holds it. */
function createTableCollector(blocks: WordBlock[]) {
  let rows: OpenCell[][] = [];
  let depth = 0;

  const findCurrentCell = () => rows.at(-1)?.at(-1);

  const end = () => {
    if (rows.length > 0) blocks.push({ kind: "table", rows: rows.map((row) => row.map(toCell)) });
    rows = [];
  };

  const add = (tag: XmlTag) => {
    const { name, kind } = tag;
    if (name === "tbl" && kind === "open") depth += 1;
    if (name === "tbl" && kind === "close") {
      depth -= 1;
      if (depth === 0) end();
    }
    if (depth !== 1 || kind === "close") return;

    if (name === "tr" && kind === "open") rows.push([]);
    if (name === "tc" && kind === "open") rows.at(-1)?.push({ lines: [], span: 1 });
    const cell = findCurrentCell();
    if (name === "gridSpan" && cell) cell.span = Number(tag.attribute("val")) || 1;
  };

  return { add, end, findCurrentCell };
}

const toCell = ({ lines, span }: OpenCell): WordCell => ({
  text: lines.join("\n"),
  span,
});
