import { hash } from "node:crypto";
import { decodePDFRawStream, PDFContext } from "pdf-lib";
import type { InspectionBudget } from "../../inspection/inspection-budget.ts";
import { InvalidFile } from "../../inspection/invalid-file.ts";
import { maxFilters } from "../../inspection/pdf/pdf-streams.ts";

/** A stream's data. The revisions that hold the same stream share one, so that it is hashed once. */
export type StreamData = {
  readonly stored: Buffer;
  readonly filters: readonly string[];
  /** Unpacks it within the budget, as Latin-1 text. */
  readonly readOperators: () => string;
  readonly summarise: () => StreamSummary;
};

type StreamSummary = {
  /** Of the unpacked data, so that a recompressed stream is recognised. */
  readonly hash: string;
  /** Editors wrap a page's content in streams that only save and restore the graphics state. */
  readonly isWrapper: boolean;
};

/** Scanners use these. They are never decoded. */
const pictureFilters = /DCT|JPX|CCITT|JBIG2/u;

export function createStreamData(stored: Buffer, filters: readonly string[], budget: InspectionBudget): StreamData {
  if (filters.length > maxFilters) throw new InvalidFile("decompression-bomb", "filters");

  const unpack = () => applyFilters(stored, filters, budget);
  let summary: StreamSummary | undefined;

  const summarise = (): StreamSummary => {
    if (filters.some((filter) => pictureFilters.test(filter)))
      return { hash: hash("sha256", stored), isWrapper: false };
    const bytes = unpack();
    return { hash: hash("sha256", bytes), isWrapper: !/[^qQ\s]/u.test(bytes.toString("latin1")) };
  };
  return {
    stored,
    filters,
    readOperators: () => unpack().toString("latin1"),
    summarise: () => (summary ??= summarise()),
  };
}

export function isSameData(one: StreamData, other: StreamData): boolean {
  if (one === other) return true;
  const isStoredAlike = one.filters.join() === other.filters.join() && one.stored.equals(other.stored);
  return isStoredAlike || one.summarise().hash === other.summarise().hash;
}

/** Each filter's output is capped and charged before the next filter reads it. */
function applyFilters(stored: Buffer, filters: readonly string[], budget: InspectionBudget): Buffer {
  if (filters.length === 0) budget.spendBytes(stored.length);
  return filters.reduce((bytes, filter) => applyFilter(bytes, filter, budget), stored);
}

const zlibHeaderBytes = 2;
const rareFilters: ReadonlySet<string> = new Set(["ASCII85Decode", "ASCIIHexDecode", "LZWDecode", "RunLengthDecode"]);
const chunkBytes = 2 ** 16;

function applyFilter(bytes: Buffer, filter: string, budget: InspectionBudget): Buffer {
  // Intact papers have streams with a wrong checksum, which viewers ignore and zlib's own format would refuse.
  if (filter === "FlateDecode") return budget.inflate(bytes.subarray(zlibHeaderBytes), "raw");
  if (!rareFilters.has(filter)) throw new InvalidFile("damaged", "filter");

  const decoder = decodePDFRawStream(PDFContext.create().stream(bytes, { Filter: filter }));
  const chunks: Uint8Array[] = [];
  for (let chunk = decoder.getBytes(chunkBytes); chunk.length > 0; chunk = decoder.getBytes(chunkBytes)) {
    budget.spendBytes(chunk.length);
    chunks.push(Uint8Array.from(chunk));
    if (chunks.length * chunkBytes > budget.limits.bufferedBytes) throw new InvalidFile("decompression-bomb", "size");
  }
  return Buffer.concat(chunks);
}
