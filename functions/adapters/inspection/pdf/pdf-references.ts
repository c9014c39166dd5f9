import type { InspectionBudget } from "../inspection-budget.ts";
import { InvalidFile } from "../invalid-file.ts";
import { parseObjectHeader, type PdfObjects } from "./pdf-objects.ts";
import {
  isPdfWhitespace,
  type PdfDictionary,
  readPdfStatement,
  readPdfValue,
  skipWhitespace,
  getDictValue,
  findTokenEnd,
} from "./pdf-reader.ts";
import { decompressStream } from "./pdf-streams.ts";

const maxSections = 1000;
const xrefError = () => new InvalidFile("damaged", "xref");

/** The parsed PDF that cross-reference sections are validated against. */
type XrefContext = {
  readonly bytes: Buffer;
  readonly objects: PdfObjects;
  readonly openedStreams: ReadonlySet<number>;
  readonly budget: InspectionBudget;
};

/**
 * Returns the trailers, newest first. Scanners and signing tools often write wrong offsets, which viewers repair by
 * searching for objects. That is safe if the search can find only inspected ones.
 */
export function readTrailers(context: XrefContext): readonly PdfDictionary[] {
  try {
    return validateXrefSections(context);
  } catch (error) {
    const isXrefError = error instanceof InvalidFile && error.details[0] === "xref";
    if (!isXrefError || hasUninspectedObjects(context)) throw error;
    const { trailers, streams } = context.objects;
    return [...trailers, ...streams.map(({ dictionary }) => dictionary)].toReversed();
  }
}

function hasUninspectedObjects({ bytes, objects, openedStreams, budget }: XrefContext): boolean {
  let keywords = 0;
  for (let at = bytes.indexOf("obj"); at >= 0; at = bytes.indexOf("obj", at + 3)) {
    budget.spend();
    const before = bytes[at - 1] ?? 0;
    if (isPdfWhitespace(before) || (before >= 0x30 && before <= 0x39)) keywords += 1;
  }
  return (
    keywords > objects.starts.size ||
    objects.streams.some(({ number, dictionary }) => getDictValue(dictionary, "First") && !openedStreams.has(number))
  );
}

/**
 * Validates the cross-reference sections, newest first, and returns their trailers. Every entry must point to an
 * inspected object, so that a viewer cannot reach one that was not checked.
 */
function validateXrefSections(context: XrefContext): readonly PdfDictionary[] {
  const { bytes, budget } = context;
  const trailers: PdfDictionary[] = [];
  const seen = new Set<number>();
  const pending = [findStartXref(bytes, budget)];
  for (let position = pending.shift(); position !== undefined; position = pending.shift()) {
    if (seen.has(position)) continue;
    if (!Number.isInteger(position) || position < 0 || position >= bytes.length || seen.size > maxSections)
      throw xrefError();
    seen.add(position);
    const start = skipWhitespace(bytes, position);
    const table = bytes.toString("latin1", start, start + 4) === "xref";
    const trailer = table ? checkTable(start + 4, context) : checkStream(start, context);
    trailers.push(trailer);
    for (const [key, value] of trailer.entries) {
      if (key !== "XRefStm" && key !== "Prev") continue;
      if (value.kind !== "number") throw xrefError();
      pending.push(value.value);
    }
  }
  return trailers;
}

function findStartXref(bytes: Buffer, budget: InspectionBudget): number {
  const keywordOffset = bytes.lastIndexOf("startxref");
  const value = keywordOffset < 0 ? undefined : readPdfValue(bytes, keywordOffset + "startxref".length, budget);
  if (value?.kind !== "number") throw xrefError();
  return value.value;
}

function checkTable(start: number, { bytes, objects, budget }: XrefContext): PdfDictionary {
  let position = start;
  const nextToken = () => {
    budget.spend();
    let from = position;
    // Do not skip comments here: a viewer that reads fixed-width entries would treat one as an entry.
    while (isPdfWhitespace(bytes[from])) from += 1;
    position = findTokenEnd(bytes, from);
    if (position - from > 10 || position === from) throw xrefError();
    return bytes.toString("latin1", from, position);
  };
  for (let first = nextToken(); first !== "trailer"; first = nextToken()) {
    const count = Number(nextToken());
    if (!/^\d+$/.test(first) || !Number.isInteger(count)) throw xrefError();
    for (let entry = 0; entry < count; entry += 1) {
      const offset = Number(nextToken());
      nextToken();
      if (nextToken() === "n") checkOffset(offset, bytes, objects);
    }
  }
  const trailer = readPdfValue(bytes, position, budget);
  if (trailer?.kind !== "dictionary") throw xrefError();
  return trailer;
}

/** Some programs write offset zero for an object that does not exist. */
function checkOffset(offset: number, bytes: Buffer, objects: PdfObjects) {
  if (offset !== 0 && !objects.starts.has(skipWhitespace(bytes, offset))) throw xrefError();
}

function checkStream(start: number, context: XrefContext): PdfDictionary {
  const { bytes, objects, openedStreams, budget } = context;
  const header = parseObjectHeader(bytes, start);
  if (!header || !objects.starts.has(start)) throw xrefError();
  const [dictionary] = readPdfStatement(bytes, header.end, budget).values;
  const stream = objects.streams.find((candidate) => candidate.start === start);
  if (!stream || dictionary?.kind !== "dictionary") throw xrefError();
  const [typeWidth = -1, offsetWidth = -1, lastWidth = -1] = getFieldWidths(dictionary);
  const row = typeWidth + offsetWidth + lastWidth;
  if (Math.min(typeWidth, offsetWidth, lastWidth) < 0 || row < 1 || row > 24) throw xrefError();
  const data = decompressStream(stream, budget);
  const readNumber = (position: number, width: number) =>
    data.subarray(position, position + width).reduce((sum, byte) => sum * 256 + byte, 0);
  for (let position = 0; position + row <= data.length; position += row) {
    budget.spend();
    const type = typeWidth === 0 ? 1 : readNumber(position, typeWidth);
    const target = readNumber(position + typeWidth, offsetWidth);
    if (type === 1) checkOffset(target, bytes, objects);
    if (type === 2 && !openedStreams.has(target)) throw xrefError();
  }
  return dictionary;
}

function getFieldWidths(dictionary: PdfDictionary): readonly number[] {
  const widths = getDictValue(dictionary, "W");
  if (widths?.kind !== "array") return [];
  return widths.items.map((item) => (item.kind === "number" ? item.value : -1));
}
