import type { InspectionBudget } from "../inspection-budget.ts";
import { InvalidFile } from "../invalid-file.ts";
import type { PdfObjects } from "./pdf-objects.ts";
import {
  findTokenEnd,
  getDictInteger,
  getDictValue,
  isPdfWhitespace,
  listDictValues,
  type PdfDictionary,
  readPdfValue,
  skipWhitespace,
} from "./pdf-reader.ts";
import { decompressStream } from "./pdf-streams.ts";

/** Where a cross-reference section says that an object is. */
export type XrefEntry =
  | { readonly kind: "free" }
  | { readonly kind: "plain"; readonly offset: number; readonly generation: number }
  | { readonly kind: "compressed"; readonly streamNumber: number; readonly index: number };

type XrefSource = { readonly bytes: Buffer; readonly objects: PdfObjects; readonly budget: InspectionBudget };

/** `number` is undefined for a row of a stream that its `Index` does not cover. */
type EntryVisitor = (entry: XrefEntry, number: number | undefined, sectionOffset: number) => void;

const maxSections = 1000;
export const xrefError = (): InvalidFile => new InvalidFile("damaged", "xref");

/** Visits the entries of all cross-reference sections, newest first. Returns the trailers by their sections' offsets. */
export function readXrefSections(source: XrefSource, visit: EntryVisitor): ReadonlyMap<number, PdfDictionary> {
  const { bytes, budget } = source;
  const trailers = new Map<number, PdfDictionary>();
  const pending = [findStartXref(bytes, budget)];
  for (let position = pending.shift(); position !== undefined; position = pending.shift()) {
    if (trailers.has(position)) continue;
    budget.checkCpu();
    if (!Number.isInteger(position) || position < 0 || position >= bytes.length || trailers.size > maxSections)
      throw xrefError();

    const start = skipWhitespace(bytes, position);
    const isTable = bytes.toString("latin1", start, start + 4) === "xref";
    const trailer = isTable ? readTable(position, source, visit) : readStream(position, source, visit);
    trailers.set(position, trailer);

    // The stream of a hybrid section takes precedence over the previous section.
    for (const value of [...listDictValues(trailer, "XRefStm"), ...listDictValues(trailer, "Prev")]) {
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

function readTable(sectionOffset: number, { bytes, budget }: XrefSource, visit: EntryVisitor): PdfDictionary {
  let position = skipWhitespace(bytes, sectionOffset) + "xref".length;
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
    for (let row = 0; row < count; row += 1) {
      const [offset, generation] = [Number(nextToken()), Number(nextToken())];
      const entry = nextToken() === "n" ? toPlainEntry(offset, generation) : freeEntry;
      visit(entry, Number(first) + row, sectionOffset);
    }
  }
  const trailer = readPdfValue(bytes, position, budget);
  if (trailer?.kind !== "dictionary") throw xrefError();
  return trailer;
}

const freeEntry: XrefEntry = { kind: "free" };

/** Some programs write offset zero for an object that does not exist. */
const toPlainEntry = (offset: number, generation: number): XrefEntry =>
  offset === 0 ? freeEntry : { kind: "plain", offset, generation };

function readStream(sectionOffset: number, { bytes, objects, budget }: XrefSource, visit: EntryVisitor): PdfDictionary {
  const start = skipWhitespace(bytes, sectionOffset);
  const stream = objects.streams.find((candidate) => candidate.start === start);
  if (!stream) throw xrefError();
  const [typeWidth = -1, offsetWidth = -1, lastWidth = -1] = getNumbers(stream.dictionary, "W") ?? [];
  const row = typeWidth + offsetWidth + lastWidth;
  if (Math.min(typeWidth, offsetWidth, lastWidth) < 0 || row < 1 || row > 24) throw xrefError();

  const data = decompressStream(stream, budget);
  const readNumber = (position: number, width: number) =>
    data.subarray(position, position + width).reduce((sum, byte) => sum * 256 + byte, 0);
  const numbers = listObjectNumbers(stream.dictionary);
  for (let position = 0; position + row <= data.length; position += row) {
    budget.spend();
    const type = typeWidth === 0 ? 1 : readNumber(position, typeWidth);
    const target = readNumber(position + typeWidth, offsetWidth);
    const last = readNumber(position + typeWidth + offsetWidth, lastWidth);
    visit(toStreamEntry(type, target, last), numbers.next().value, sectionOffset);
  }
  return stream.dictionary;
}

function toStreamEntry(type: number, target: number, last: number): XrefEntry {
  if (type === 1) return toPlainEntry(target, last);
  return type === 2 ? { kind: "compressed", streamNumber: target, index: last } : freeEntry;
}

/** `Index` holds pairs of a first object number and a count. */
function* listObjectNumbers(dictionary: PdfDictionary): Generator<number, undefined> {
  const ranges = getNumbers(dictionary, "Index") ?? [0, getDictInteger(dictionary, "Size") ?? 0];
  for (let pair = 0; pair < ranges.length; pair += 2) {
    const [first = 0, count = 0] = ranges.slice(pair, pair + 2);
    for (let row = 0; row < count; row += 1) yield first + row;
  }
}

function getNumbers(dictionary: PdfDictionary, key: string): readonly number[] | undefined {
  const array = getDictValue(dictionary, key);
  if (array?.kind !== "array") return undefined;
  return array.items.map((item) => (item.kind === "number" ? item.value : -1));
}
