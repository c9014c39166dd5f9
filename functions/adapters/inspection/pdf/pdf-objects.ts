import { pdfObjectCost, type InspectionBudget } from "../inspection-budget.ts";
import { InvalidFile } from "../invalid-file.ts";
import {
  hasDictName,
  isPdfWhitespace,
  getDictInteger,
  type PdfDictionary,
  type PdfValue,
  readPdfStatement,
  readPdfValue,
  skipWhitespace,
  findTokenEnd,
} from "./pdf-reader.ts";
import { type PdfStream } from "./pdf-streams.ts";

/** The location of an object's value, in the file or in a decompressed object stream. */
export type ObjectLocation = {
  readonly bytes: Buffer;
  readonly at: number;
  /** Where in the file the object, or the object stream that holds it, begins and ends. */
  readonly start: number;
  readonly end: number;
  /** Set only for objects outside object streams. */
  readonly generation?: number;
  /** The object's place in its object stream. */
  readonly index?: number;
};

/** A trailer's dictionary, and the offset at which it begins. */
export type PdfTrailer = { readonly start: number; readonly dictionary: PdfDictionary };

/** Decrypts a string or stream that belongs to the given PDF object. */
export type PdfDecryptor = (
  kind: "stream" | "string",
  data: Buffer,
  object: { readonly number: number; readonly generation: number },
) => Buffer;

/** All objects found in a PDF, whether or not its cross-reference table lists them. */
export type PdfObjects = {
  /** The byte offsets at which objects begin. */
  readonly starts: ReadonlySet<number>;
  readonly streams: readonly PdfStream[];
  readonly trailers: readonly PdfTrailer[];
  readonly addLocation: (number: number, location: ObjectLocation) => void;
  readonly locations: (number: number) => readonly ObjectLocation[];
  /** Parses one definition of an object, and charges it to the given budget. */
  readonly read: (number: number, location: ObjectLocation, budget: InspectionBudget) => PdfValue | undefined;
  /** Returns every value defined for an object number, oldest first. Parses them again on each call. */
  readonly values: (number: number) => readonly PdfValue[];
  readonly numbers: () => Iterable<number>;
};

/** Finds all objects by scanning a PDF from start to end, as a viewer does when repairing a file. */
export function findPdfObjects(bytes: Buffer, budget: InspectionBudget, decrypt?: PdfDecryptor): PdfObjects {
  const starts = new Set<number>();
  const streams: PdfStream[] = [];
  const trailers: PdfTrailer[] = [];
  const locations = new Map<number, ObjectLocation[]>();
  const addLocation = (number: number, location: ObjectLocation) => {
    const existing = locations.get(number);
    if (existing) existing.push(location);
    else locations.set(number, [location]);
  };

  for (let offset = nextToken(bytes, 0); offset < bytes.length; offset = nextToken(bytes, offset)) {
    budget.spend();
    const header = parseObjectHeader(bytes, offset);
    if (header) {
      budget.spend(pdfObjectCost);
      const { end, stream } = scanObject(bytes, offset, header, budget, decrypt);
      starts.add(offset);
      addLocation(header.number, { bytes, at: header.end, start: offset, end, generation: header.generation });
      if (stream) streams.push(stream);
      offset = end;
      continue;
    }

    const end = Math.max(findTokenEnd(bytes, offset), offset + 1);
    const isTrailer = bytes.toString("latin1", offset, end) === "trailer";
    offset = end;
    if (!isTrailer) continue;
    const dictionary = readPdfValue(bytes, end, budget);
    if (dictionary?.kind === "dictionary") trailers.push({ start: end, dictionary });
  }

  const read: PdfObjects["read"] = (number, location, charged) => {
    const value = readStatementOrValue(location, bytes, charged);
    const { generation } = location;
    if (!value || !decrypt || generation === undefined) return value;
    return mapStrings(value, (text) => {
      charged.spend();
      return decrypt("string", Buffer.from(text, "latin1"), { number, generation }).toString("latin1");
    });
  };
  const locationsOf = (number: number) => locations.get(number) ?? [];
  const values = (number: number) => locationsOf(number).flatMap((location) => read(number, location, budget) ?? []);
  const numbers = () => locations.keys();
  return { starts, streams, trailers, addLocation, locations: locationsOf, read, values, numbers };
}

/** Finds where the object at `start` ends, and returns its stream if it has one. */
function scanObject(
  bytes: Buffer,
  start: number,
  header: NonNullable<ReturnType<typeof parseObjectHeader>>,
  budget: InspectionBudget,
  decrypt: PdfDecryptor | undefined,
): { readonly end: number; readonly stream?: PdfStream } {
  const { values, keyword, end: keywordEnd } = readPdfStatement(bytes, header.end, budget);
  if (keyword !== "stream") return { end: keywordEnd };

  const [dictionary] = values;
  if (dictionary?.kind !== "dictionary") throw new InvalidFile("damaged", "stream");
  const dataStart = skipLineEnd(bytes, keywordEnd);
  const stored = readStreamData(bytes, dataStart, getDictInteger(dictionary, "Length"));
  const end = dataStart + stored.length;
  // Cross-reference streams are never encrypted.
  const data = decrypt && !hasDictName(dictionary, "Type", "XRef") ? decrypt("stream", stored, header) : stored;
  return { end, stream: { number: header.number, start, dataStart, end, dictionary, data } };
}

const maxReferenceDepth = 8;

/** Creates a function that tests a value, or every revision of the object that it refers to. */
export function createValueTest(objects: PdfObjects) {
  const holds = (value: PdfValue, test: (direct: PdfValue) => boolean, depth = 0): boolean =>
    value.kind === "reference"
      ? depth < maxReferenceDepth && objects.values(value.number).every((target) => holds(target, test, depth + 1))
      : test(value);
  return holds;
}

/**
 * Skips whitespace and comments. Signing tools may append an object directly after `%%EOF` with no line break; that
 * object must not be skipped as part of the comment.
 */
function nextToken(bytes: Buffer, start: number): number {
  const next = skipWhitespace(bytes, start);
  const skipped = bytes.subarray(start, next);
  for (let offset = skipped.indexOf("%%EOF"); offset >= 0; offset = skipped.indexOf("%%EOF", offset + 5)) {
    if (parseObjectHeader(bytes, start + offset + 5)) return start + offset + 5;
  }
  return next;
}

/** Top-level objects end with a keyword; objects in an object stream have no terminator. */
const readStatementOrValue = (location: ObjectLocation, file: Buffer, budget: InspectionBudget) =>
  location.bytes === file
    ? readPdfStatement(location.bytes, location.at, budget).values[0]
    : readPdfValue(location.bytes, location.at, budget);

function mapStrings(value: PdfValue, map: (text: string) => string): PdfValue {
  if (value.kind === "string") return { ...value, text: map(value.text) };
  if (value.kind === "array") return { ...value, items: value.items.map((item) => mapStrings(item, map)) };
  if (value.kind !== "dictionary") return value;
  return { ...value, entries: value.entries.map(([key, inner]) => [key, mapStrings(inner, map)]) };
}

/** Parses a PDF object header such as `12 0 obj` at an offset. Returns null if there is none. */
export function parseObjectHeader(bytes: Buffer, offset: number) {
  const head = bytes.toString("latin1", offset, offset + 40);
  const match = /^(\d{1,10})[\0\t\n\f\r ]+(\d{1,5})[\0\t\n\f\r ]+obj(?![^\0\t\n\f\r ()<>[\]{}/%])/.exec(head);
  return (
    match && {
      number: Number(match[1]),
      generation: Number(match[2]),
      end: offset + match[0].length,
    }
  );
}

const endKeyword = Buffer.from("endstream");

/** Uses `length` if it ends at `endstream`; otherwise searches for that keyword. */
export function readStreamData(bytes: Buffer, start: number, length: number | undefined): Buffer {
  if (length !== undefined && length >= 0) {
    const after = skipWhitespace(bytes.subarray(0, start + length + 16), start + length);
    const isAtEndKeyword = bytes.subarray(after, after + endKeyword.length).equals(endKeyword);
    if (isAtEndKeyword) return bytes.subarray(start, start + length);
  }

  const end = bytes.indexOf(endKeyword, start);
  if (end < 0) throw new InvalidFile("damaged", "stream");
  return bytes.subarray(start, end);
}

/** Skips CR LF or a single whitespace byte. Any further whitespace belongs to the stream's data. */
function skipLineEnd(bytes: Buffer, offset: number): number {
  if (bytes[offset] === 0x0d && bytes[offset + 1] === 0x0a) return offset + 2;
  return isPdfWhitespace(bytes[offset]) ? offset + 1 : offset;
}
