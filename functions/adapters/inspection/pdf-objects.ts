import { pdfObjectCost, type InspectionBudget } from "./inspection-budget.ts";
import {
  hasDictName,
  isPdfWhitespace,
  getDictInteger,
  type PdfDictionary,
  type PdfValue,
  readPdfStatement,
  readPdfValue,
  skipWhitespace,
  getDictValue,
  findTokenEnd,
} from "./pdf-reader.ts";
import { Refusal } from "./refusal.ts";

/** The location of an object's value, in the file or in a decompressed object stream. */
type ObjectLocation = {
  readonly bytes: Buffer;
  readonly at: number;
  /** Set only for objects outside object streams. */
  readonly generation?: number;
};

/** Decrypts a string or stream that belongs to the given PDF object. */
export type PdfDecryptor = (
  kind: "stream" | "string",
  data: Buffer,
  object: { readonly number: number; readonly generation: number },
) => Buffer;

/** A stream with its dictionary. `data` is decrypted but still compressed. */
type PdfStream = {
  readonly number: number;
  readonly start: number;
  readonly dictionary: PdfDictionary;
  readonly data: Buffer;
};

/** All objects found in a PDF, whether or not its cross-reference table lists them. */
export type PdfObjects = {
  /** The byte offsets at which objects begin. */
  readonly starts: ReadonlySet<number>;
  readonly streams: readonly PdfStream[];
  readonly trailers: readonly PdfDictionary[];
  readonly addLocation: (number: number, location: ObjectLocation) => void;
  /**
   * Returns every value defined for an object number, oldest first. Parses them again on each call.
   */
  readonly values: (number: number) => readonly PdfValue[];
  readonly numbers: () => Iterable<number>;
};

/**
 * Finds all objects by scanning a PDF from start to end, as a viewer does when repairing a file.
 */
export const findPdfObjects = (
  bytes: Buffer,
  budget: InspectionBudget,
  decrypt?: PdfDecryptor,
): PdfObjects => {
  const starts = new Set<number>();
  const streams: PdfStream[] = [];
  const trailers: PdfDictionary[] = [];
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
      const start = offset;
      starts.add(start);
      addLocation(header.number, { bytes, at: header.end, generation: header.generation });
      const { values, keyword, end } = readPdfStatement(bytes, header.end, budget);
      offset = end;
      if (keyword !== "stream") continue;
      const [dictionary] = values;
      if (dictionary?.kind !== "dictionary") throw new Refusal("damaged", "stream");
      const data = streamData(bytes, end, dictionary);
      // Cross-reference streams are never encrypted.
      const plain =
        decrypt && !hasDictName(dictionary, "Type", "XRef")
          ? decrypt("stream", data, header)
          : data;
      streams.push({ number: header.number, start, dictionary, data: plain });
      offset = data.byteOffset - bytes.byteOffset + data.length;
      continue;
    }
    const end = Math.max(findTokenEnd(bytes, offset), offset + 1);
    const trailer = bytes.toString("latin1", offset, end) === "trailer";
    offset = end;
    if (!trailer) continue;
    const dictionary = readPdfValue(bytes, end, budget);
    if (dictionary?.kind === "dictionary") trailers.push(dictionary);
  }

  const values = (number: number) =>
    (locations.get(number) ?? []).flatMap((location) => {
      const value = readStatementOrValue(location, bytes, budget);
      const { generation } = location;
      if (!value || !decrypt || generation === undefined) return value ?? [];
      return mapStrings(value, (text) =>
        decrypt("string", Buffer.from(text, "latin1"), { number, generation }).toString("latin1"),
      );
    });
  return { starts, streams, trailers, addLocation, values, numbers: () => locations.keys() };
};

/**
 * Skips whitespace and comments. Signing tools may append an object directly after `%%EOF` with no
 * line break; that object must not be skipped as part of the comment.
 */
const nextToken = (bytes: Buffer, start: number): number => {
  const next = skipWhitespace(bytes, start);
  const skipped = bytes.subarray(start, next);
  for (
    let offset = skipped.indexOf("%%EOF");
    offset >= 0;
    offset = skipped.indexOf("%%EOF", offset + 5)
  ) {
    if (parseObjectHeader(bytes, start + offset + 5)) return start + offset + 5;
  }
  return next;
};

/** Top-level objects end with a keyword; objects in an object stream have no terminator. */
const readStatementOrValue = (location: ObjectLocation, file: Buffer, budget: InspectionBudget) =>
  location.bytes === file
    ? readPdfStatement(location.bytes, location.at, budget).values[0]
    : readPdfValue(location.bytes, location.at, budget);

const mapStrings = (value: PdfValue, map: (text: string) => string): PdfValue => {
  if (value.kind === "string") return { ...value, text: map(value.text) };
  if (value.kind === "array")
    return { ...value, items: value.items.map((item) => mapStrings(item, map)) };
  if (value.kind !== "dictionary") return value;
  return { ...value, entries: value.entries.map(([key, inner]) => [key, mapStrings(inner, map)]) };
};

/** Parses a PDF object header such as `12 0 obj` at an offset. Returns null if there is none. */
export const parseObjectHeader = (bytes: Buffer, offset: number) => {
  const head = bytes.toString("latin1", offset, offset + 40);
  const match =
    /^(\d{1,10})[\0\t\n\f\r ]+(\d{1,5})[\0\t\n\f\r ]+obj(?![^\0\t\n\f\r ()<>[\]{}/%])/.exec(head);
  return (
    match && {
      number: Number(match[1]),
      generation: Number(match[2]),
      end: offset + match[0].length,
    }
  );
};

const endKeyword = Buffer.from("endstream");

/** Uses a direct `Length` if it ends at `endstream`; otherwise searches for that keyword. */
const streamData = (bytes: Buffer, keywordEnd: number, dictionary: PdfDictionary): Buffer => {
  const isCrLf = bytes[keywordEnd] === 0x0d && bytes[keywordEnd + 1] === 0x0a;
  const start = keywordEnd + (isCrLf ? 2 : isPdfWhitespace(bytes[keywordEnd]) ? 1 : 0);
  const length =
    getDictValue(dictionary, "Length")?.kind === "number" && getDictInteger(dictionary, "Length");
  if (typeof length === "number" && length >= 0) {
    const after = skipWhitespace(bytes.subarray(0, start + length + 16), start + length);
    const ended = bytes.subarray(after, after + endKeyword.length).equals(endKeyword);
    if (ended) return bytes.subarray(start, start + length);
  }
  const end = bytes.indexOf(endKeyword, start);
  if (end < 0) throw new Refusal("damaged", "stream");
  return bytes.subarray(start, end);
};

/** Longer filter chains serve only to hide content or to build decompression bombs. */
const maxFilters = 3;
const deflateFilters = new Set(["FlateDecode", "Fl"]);

/** Returns the names of a stream's filters, in order. Throws `Refusal` if there are too many. */
export const getStreamFilters = (
  { dictionary }: PdfStream,
  resolve: (value: PdfValue | undefined) => PdfValue | undefined,
): readonly string[] => {
  const value = resolve(getDictValue(dictionary, "Filter"));
  const items = value?.kind === "array" ? value.items.map(resolve) : value ? [value] : [];
  if (items.length > maxFilters) throw new Refusal("decompression-bomb", "filters");
  return items.flatMap((item) => (item?.kind === "name" ? [item.text] : []));
};

/**
 * Charges a stream's decompressed size to the budget. Images are checked by pixel count instead.
 */
export const chargeStream = async (
  stream: PdfStream,
  filters: readonly string[],
  budget: InspectionBudget,
): Promise<void> => {
  const compressionFilters = filters.filter(
    (filter) => deflateFilters.has(filter) || filter.startsWith("LZW"),
  );
  if (compressionFilters.length > 1) throw new Refusal("decompression-bomb", "filters");
  if (hasDictName(stream.dictionary, "Subtype", "Image")) {
    const width = getDictInteger(stream.dictionary, "Width") ?? 0;
    const height = getDictInteger(stream.dictionary, "Height") ?? 0;
    if (width * height > budget.limits.pixels) throw new Refusal("too-many-pixels");
    return;
  }
  if (!deflateFilters.has(filters[0] ?? "")) return;
  try {
    await budget.measureCharged(stream.data, "zlib");
  } catch (error) {
    // Viewers tolerate a bad checksum in page content, and only the size matters here.
    if (!(error instanceof Refusal) || error.reason !== "damaged") throw error;
  }
};

/**
 * Decompresses an object stream or cross-reference stream. Only Deflate and PNG predictors are
 * supported.
 */
export const decompressStream = (stream: PdfStream, budget: InspectionBudget): Buffer => {
  const { dictionary, data } = stream;
  const keys = dictionary.entries.map(([key]) => key);
  if (new Set(keys).size < keys.length) throw new Refusal("damaged", "stream");
  const filters = getStreamFilters(stream, (value) => value);
  const [filter] = filters;
  if (filters.length === 0 && getDictValue(dictionary, "Filter") === undefined) return data;
  if (filters.length !== 1 || filter === undefined || !deflateFilters.has(filter))
    throw new Refusal("damaged", ...filters);
  const unpacked = budget.inflate(data, "zlib");
  return undoPredictor(unpacked, getDecodeParameters(dictionary));
};

const getDecodeParameters = (dictionary: PdfDictionary): PdfDictionary | undefined => {
  const value = getDictValue(dictionary, "DecodeParms");
  const first = value?.kind === "array" ? value.items[0] : value;
  if (first === undefined || first.kind === "word") return undefined;
  if (first.kind !== "dictionary") throw new Refusal("damaged", "DecodeParms");
  return first;
};

const undoPredictor = (bytes: Buffer, parameters: PdfDictionary | undefined): Buffer => {
  const predictor = (parameters && getDictInteger(parameters, "Predictor")) ?? 1;
  if (predictor === 1 || parameters === undefined) return bytes;
  if (predictor < 10) throw new Refusal("damaged", "Predictor");
  const columns = getDictInteger(parameters, "Columns") ?? 1;
  const plain = (getDictInteger(parameters, "Colors") ?? 1) === 1;
  const bytewise = (getDictInteger(parameters, "BitsPerComponent") ?? 8) === 8;
  if (!plain || !bytewise || columns < 1) throw new Refusal("damaged", "Predictor");
  const rows = Math.floor(bytes.length / (columns + 1));
  const result = Buffer.alloc(rows * columns);
  for (let row = 0; row < rows; row += 1) {
    const kind = bytes[row * (columns + 1)] ?? 0;
    for (let column = 0; column < columns; column += 1) {
      const offset = row * columns + column;
      const left = column > 0 ? (result[offset - 1] ?? 0) : 0;
      const above = row > 0 ? (result[offset - columns] ?? 0) : 0;
      const corner = column > 0 && row > 0 ? (result[offset - columns - 1] ?? 0) : 0;
      const raw = bytes[row * (columns + 1) + 1 + column] ?? 0;
      result[offset] = raw + predictByte(kind, left, above, corner);
    }
  }
  return result;
};

const predictByte = (kind: number, left: number, above: number, corner: number): number => {
  if (kind === 1) return left;
  if (kind === 2) return above;
  if (kind === 3) return (left + above) >> 1;
  if (kind !== 4) return 0;
  const guess = left + above - corner;
  const distances = [left, above, corner].map((value) => Math.abs(guess - value));
  const nearest = Math.min(...distances);
  return [left, above, corner][distances.indexOf(nearest)] ?? 0;
};
