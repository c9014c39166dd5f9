import { costOfObject, type Effort } from "./effort.ts";
import {
  isNamed,
  isSpace,
  numberOf,
  type PdfDictionary,
  type PdfValue,
  readStatement,
  readValue,
  skipSpace,
  valueOf,
  wordEnd,
} from "./pdf-reader.ts";
import { Refusal } from "./refusal.ts";

/** Where the value of an object stands: in the file, or in an unpacked object stream. */
type Place = {
  readonly bytes: Buffer;
  readonly at: number;
  /** Only for objects in the file itself. */
  readonly generation?: number;
};

/** Decrypts a string or a stream of one object. */
export type Decrypt = (
  kind: "stream" | "string",
  data: Buffer,
  object: { readonly number: number; readonly generation: number },
) => Buffer;

/** A stream with its dictionary; `data` is decrypted but not unpacked. */
type PdfStream = {
  readonly number: number;
  readonly start: number;
  readonly dictionary: PdfDictionary;
  readonly data: Buffer;
};

/** Everything that is written in a PDF, whether its cross-reference table mentions it or not. */
export type PdfObjects = {
  /** Offsets at which an object begins. */
  readonly starts: ReadonlySet<number>;
  readonly streams: readonly PdfStream[];
  readonly trailers: readonly PdfDictionary[];
  readonly place: (number: number, place: Place) => void;
  /** All values an object number was ever given, oldest first; read anew at each call. */
  readonly values: (number: number) => readonly PdfValue[];
  readonly numbers: () => Iterable<number>;
};

/** Finds the objects of a PDF by reading it from start to end, as a repairing reader would. */
export const findObjects = (bytes: Buffer, effort: Effort, decrypt?: Decrypt): PdfObjects => {
  const starts = new Set<number>();
  const streams: PdfStream[] = [];
  const trailers: PdfDictionary[] = [];
  const places = new Map<number, Place[]>();
  const place = (number: number, where: Place) => {
    const known = places.get(number);
    if (known) known.push(where);
    else places.set(number, [where]);
  };

  for (let at = nextToken(bytes, 0); at < bytes.length; at = nextToken(bytes, at)) {
    effort.spend();
    const header = objectHeader(bytes, at);
    if (header) {
      effort.spend(costOfObject);
      const start = at;
      starts.add(start);
      place(header.number, { bytes, at: header.end, generation: header.generation });
      const { values, keyword, end } = readStatement(bytes, header.end, effort);
      at = end;
      if (keyword !== "stream") continue;
      const [dictionary] = values;
      if (dictionary?.kind !== "dictionary") throw new Refusal("damaged", "stream");
      const data = streamData(bytes, end, dictionary);
      // Cross-reference streams are never encrypted.
      const plain =
        decrypt && !isNamed(dictionary, "Type", "XRef") ? decrypt("stream", data, header) : data;
      streams.push({ number: header.number, start, dictionary, data: plain });
      at = data.byteOffset - bytes.byteOffset + data.length;
      continue;
    }
    const end = Math.max(wordEnd(bytes, at), at + 1);
    const trailer = bytes.toString("latin1", at, end) === "trailer";
    at = end;
    if (!trailer) continue;
    const dictionary = readValue(bytes, end, effort);
    if (dictionary?.kind === "dictionary") trailers.push(dictionary);
  }

  const values = (number: number) =>
    (places.get(number) ?? []).flatMap((where) => {
      const value = readStatementOrValue(where, bytes, effort);
      const { generation } = where;
      if (!value || !decrypt || generation === undefined) return value ?? [];
      return mapStrings(value, (text) =>
        decrypt("string", Buffer.from(text, "latin1"), { number, generation }).toString("latin1"),
      );
    });
  return { starts, streams, trailers, place, values, numbers: () => places.keys() };
};

/**
 * Skips white space and comments. Signing tools append their first object directly to a `%%EOF`
 * that has no line end, so that object is not taken for the rest of a comment.
 */
const nextToken = (bytes: Buffer, start: number): number => {
  const next = skipSpace(bytes, start);
  const skipped = bytes.subarray(start, next);
  for (let at = skipped.indexOf("%%EOF"); at >= 0; at = skipped.indexOf("%%EOF", at + 5)) {
    if (objectHeader(bytes, start + at + 5)) return start + at + 5;
  }
  return next;
};

/** Objects in the file end with a keyword; those in an object stream touch their neighbours. */
const readStatementOrValue = (where: Place, file: Buffer, effort: Effort) =>
  where.bytes === file
    ? readStatement(where.bytes, where.at, effort).values[0]
    : readValue(where.bytes, where.at, effort);

const mapStrings = (value: PdfValue, map: (text: string) => string): PdfValue => {
  if (value.kind === "string") return { ...value, text: map(value.text) };
  if (value.kind === "array")
    return { ...value, items: value.items.map((item) => mapStrings(item, map)) };
  if (value.kind !== "dictionary") return value;
  return { ...value, entries: value.entries.map(([key, inner]) => [key, mapStrings(inner, map)]) };
};

/** Recognises `12 0 obj` at an offset. */
export const objectHeader = (bytes: Buffer, at: number) => {
  const head = bytes.toString("latin1", at, at + 40);
  const found =
    /^(\d{1,10})[\0\t\n\f\r ]+(\d{1,5})[\0\t\n\f\r ]+obj(?![^\0\t\n\f\r ()<>[\]{}/%])/.exec(head);
  return (
    found && { number: Number(found[1]), generation: Number(found[2]), end: at + found[0].length }
  );
};

const endMark = Buffer.from("endstream");

/** Trusts a direct length that leads to `endstream`; otherwise looks for that word. */
const streamData = (bytes: Buffer, keywordEnd: number, dictionary: PdfDictionary): Buffer => {
  const windows = bytes[keywordEnd] === 0x0d && bytes[keywordEnd + 1] === 0x0a;
  const start = keywordEnd + (windows ? 2 : isSpace(bytes[keywordEnd]) ? 1 : 0);
  const length = valueOf(dictionary, "Length")?.kind === "number" && numberOf(dictionary, "Length");
  if (typeof length === "number" && length >= 0) {
    const after = skipSpace(bytes.subarray(0, start + length + 16), start + length);
    const ended = bytes.subarray(after, after + endMark.length).equals(endMark);
    if (ended) return bytes.subarray(start, start + length);
  }
  const end = bytes.indexOf(endMark, start);
  if (end < 0) throw new Refusal("damaged", "stream");
  return bytes.subarray(start, end);
};

/** More filters than this, one over the other, is a way to hide or to explode. */
const mostFilters = 3;
const deflate = new Set(["FlateDecode", "Fl"]);

/** The names of a stream's filters in order; refused when there are too many to be honest. */
export const filtersOf = (
  { dictionary }: PdfStream,
  resolve: (value: PdfValue | undefined) => PdfValue | undefined,
): readonly string[] => {
  const value = resolve(valueOf(dictionary, "Filter"));
  const items = value?.kind === "array" ? value.items.map(resolve) : value ? [value] : [];
  if (items.length > mostFilters) throw new Refusal("decompression-bomb", "filters");
  return items.flatMap((item) => (item?.kind === "name" ? [item.text] : []));
};

/** Charges what the streams of a PDF unpack to; pictures are weighed by their size in pixels. */
export const weighStream = async (
  stream: PdfStream,
  filters: readonly string[],
  effort: Effort,
): Promise<void> => {
  const packed = filters.filter((filter) => deflate.has(filter) || filter.startsWith("LZW"));
  if (packed.length > 1) throw new Refusal("decompression-bomb", "filters");
  if (isNamed(stream.dictionary, "Subtype", "Image")) {
    const width = numberOf(stream.dictionary, "Width") ?? 0;
    const height = numberOf(stream.dictionary, "Height") ?? 0;
    if (width * height > effort.limits.pixels) throw new Refusal("too-many-pixels");
    return;
  }
  if (!deflate.has(filters[0] ?? "")) return;
  try {
    await effort.measureCharged(stream.data, "zlib");
  } catch (error) {
    // Readers forgive a wrong checksum in page content; only its weight matters here.
    if (!(error instanceof Refusal) || error.reason !== "damaged") throw error;
  }
};

/** Unpacks an object or cross-reference stream, which may use Deflate and a PNG predictor only. */
export const unpackStream = (stream: PdfStream, effort: Effort): Buffer => {
  const { dictionary, data } = stream;
  const keys = dictionary.entries.map(([key]) => key);
  if (new Set(keys).size < keys.length) throw new Refusal("damaged", "stream");
  const filters = filtersOf(stream, (value) => value);
  const [filter] = filters;
  if (filters.length === 0 && valueOf(dictionary, "Filter") === undefined) return data;
  if (filters.length !== 1 || filter === undefined || !deflate.has(filter))
    throw new Refusal("damaged", ...filters);
  const unpacked = effort.inflate(data, "zlib");
  return unpredicted(unpacked, parametersOf(dictionary));
};

const parametersOf = (dictionary: PdfDictionary): PdfDictionary | undefined => {
  const value = valueOf(dictionary, "DecodeParms");
  const first = value?.kind === "array" ? value.items[0] : value;
  if (first === undefined || first.kind === "word") return undefined;
  if (first.kind !== "dictionary") throw new Refusal("damaged", "DecodeParms");
  return first;
};

const unpredicted = (bytes: Buffer, parameters: PdfDictionary | undefined): Buffer => {
  const predictor = (parameters && numberOf(parameters, "Predictor")) ?? 1;
  if (predictor === 1 || parameters === undefined) return bytes;
  if (predictor < 10) throw new Refusal("damaged", "Predictor");
  const columns = numberOf(parameters, "Columns") ?? 1;
  const plain = (numberOf(parameters, "Colors") ?? 1) === 1;
  const bytewise = (numberOf(parameters, "BitsPerComponent") ?? 8) === 8;
  if (!plain || !bytewise || columns < 1) throw new Refusal("damaged", "Predictor");
  const rows = Math.floor(bytes.length / (columns + 1));
  const result = Buffer.alloc(rows * columns);
  for (let row = 0; row < rows; row += 1) {
    const kind = bytes[row * (columns + 1)] ?? 0;
    for (let column = 0; column < columns; column += 1) {
      const at = row * columns + column;
      const left = column > 0 ? (result[at - 1] ?? 0) : 0;
      const above = row > 0 ? (result[at - columns] ?? 0) : 0;
      const corner = column > 0 && row > 0 ? (result[at - columns - 1] ?? 0) : 0;
      const raw = bytes[row * (columns + 1) + 1 + column] ?? 0;
      result[at] = raw + predicted(kind, left, above, corner);
    }
  }
  return result;
};

const predicted = (kind: number, left: number, above: number, corner: number): number => {
  if (kind === 1) return left;
  if (kind === 2) return above;
  if (kind === 3) return (left + above) >> 1;
  if (kind !== 4) return 0;
  const guess = left + above - corner;
  const distances = [left, above, corner].map((each) => Math.abs(guess - each));
  const nearest = Math.min(...distances);
  return [left, above, corner][distances.indexOf(nearest)] ?? 0;
};
