import type { InspectionBudget } from "../inspection-budget.ts";
import { InvalidFile } from "../invalid-file.ts";
import { hasDictName, getDictInteger, type PdfDictionary, type PdfValue, getDictValue } from "./pdf-reader.ts";

/** A stream with its dictionary. `data` is decrypted but still compressed. */
export type PdfStream = {
  readonly number: number;
  /** The offsets in the file of the object, of its data, and of the end of its data. */
  readonly start: number;
  readonly dataStart: number;
  readonly end: number;
  readonly dictionary: PdfDictionary;
  readonly data: Buffer;
};

/** Longer filter chains serve only to hide content or to build decompression bombs. */
export const maxFilters = 3;
const deflateFilters = new Set(["FlateDecode", "Fl"]);

/** Returns the names of a stream's filters, in order. Throws `InvalidFile` if there are too many. */
export function getStreamFilters(
  { dictionary }: PdfStream,
  resolve: (value: PdfValue | undefined) => PdfValue | undefined,
): readonly string[] {
  const value = resolve(getDictValue(dictionary, "Filter"));
  if (!value) return [];

  const items = value.kind === "array" ? value.items.map(resolve) : [value];
  if (items.length > maxFilters) throw new InvalidFile("decompression-bomb", "filters");
  return items.flatMap((item) => (item?.kind === "name" ? [item.text] : []));
}

/** Charges a stream's decompressed size to the budget. Images are checked by pixel count instead. */
export async function chargeStream(
  stream: PdfStream,
  filters: readonly string[],
  budget: InspectionBudget,
): Promise<void> {
  const compressionFilters = filters.filter((filter) => deflateFilters.has(filter) || filter.startsWith("LZW"));
  if (compressionFilters.length > 1) throw new InvalidFile("decompression-bomb", "filters");

  if (hasDictName(stream.dictionary, "Subtype", "Image")) {
    const width = getDictInteger(stream.dictionary, "Width") ?? 0;
    const height = getDictInteger(stream.dictionary, "Height") ?? 0;
    if (width * height > budget.limits.pixels) throw new InvalidFile("too-many-pixels");
    return;
  }

  if (!deflateFilters.has(filters[0] ?? "")) return;
  try {
    await budget.measureCharged(stream.data, "zlib");
  } catch (error) {
    // Viewers tolerate a bad checksum in page content, and only the size matters here.
    if (!(error instanceof InvalidFile) || error.reason !== "damaged") throw error;
  }
}

/** Decompresses an object stream or cross-reference stream. Only Deflate and PNG predictors are supported. */
export function decompressStream(stream: PdfStream, budget: InspectionBudget): Buffer {
  const { dictionary, data } = stream;
  const keys = dictionary.entries.map(([key]) => key);
  if (new Set(keys).size < keys.length) throw new InvalidFile("damaged", "stream");

  const filters = getStreamFilters(stream, (value) => value);
  const [filter] = filters;
  if (filters.length === 0 && getDictValue(dictionary, "Filter") === undefined) return data;
  if (filters.length !== 1 || filter === undefined || !deflateFilters.has(filter))
    throw new InvalidFile("damaged", ...filters);

  const unpacked = budget.inflate(data, "zlib");
  return undoPredictor(unpacked, getDecodeParameters(dictionary), budget);
}

function getDecodeParameters(dictionary: PdfDictionary): PdfDictionary | undefined {
  const value = getDictValue(dictionary, "DecodeParms");
  const first = value?.kind === "array" ? value.items[0] : value;
  if (first === undefined || first.kind === "word") return undefined;
  if (first.kind !== "dictionary") throw new InvalidFile("damaged", "DecodeParms");
  return first;
}

const noPredictor = 1;
const firstPngPredictor = 10;

function undoPredictor(bytes: Buffer, parameters: PdfDictionary | undefined, budget: InspectionBudget): Buffer {
  if (!parameters) return bytes;
  const predictor = getDictInteger(parameters, "Predictor") ?? noPredictor;
  if (predictor === noPredictor) return bytes;
  if (predictor < firstPngPredictor) throw new InvalidFile("damaged", "Predictor");

  const columns = getDictInteger(parameters, "Columns") ?? 1;
  const colours = getDictInteger(parameters, "Colors") ?? 1;
  const bitsPerColour = getDictInteger(parameters, "BitsPerComponent") ?? 8;
  const hasOneBytePerColumn = colours === 1 && bitsPerColour === 8;
  if (!hasOneBytePerColumn || columns < 1) throw new InvalidFile("damaged", "Predictor");
  return undoPngFilters(bytes, columns, budget);
}

/** Each row begins with one more byte, which names its filter. */
function undoPngFilters(bytes: Buffer, columns: number, budget: InspectionBudget): Buffer {
  const rows = Math.floor(bytes.length / (columns + 1));
  const result = Buffer.alloc(rows * columns);
  for (let row = 0; row < rows; row += 1) {
    const filter = bytes[row * (columns + 1)] ?? 0;
    for (let column = 0; column < columns; column += 1) {
      const offset = row * columns + column;
      if (offset % 2 ** 16 === 0) budget.checkCpu();
      const left = column > 0 ? (result[offset - 1] ?? 0) : 0;
      const above = row > 0 ? (result[offset - columns] ?? 0) : 0;
      const corner = column > 0 && row > 0 ? (result[offset - columns - 1] ?? 0) : 0;
      const raw = bytes[row * (columns + 1) + 1 + column] ?? 0;
      result[offset] = raw + predictByte(filter, left, above, corner);
    }
  }
  return result;
}

const pngFilters = { sub: 1, up: 2, average: 3, paeth: 4 };

function predictByte(filter: number, left: number, above: number, corner: number): number {
  if (filter === pngFilters.sub) return left;
  if (filter === pngFilters.up) return above;
  if (filter === pngFilters.average) return (left + above) >> 1;
  if (filter !== pngFilters.paeth) return 0;

  const guess = left + above - corner;
  const distances = [left, above, corner].map((value) => Math.abs(guess - value));
  const nearest = Math.min(...distances);
  return [left, above, corner][distances.indexOf(nearest)] ?? 0;
}
