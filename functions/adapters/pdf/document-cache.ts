import { PDFDocument, ParseSpeeds } from "pdf-lib";

/**
 * Documents whose files have not been updated yet. An entry is garbage-collected with its bytes.
 */
const cache = new WeakMap<Uint8Array, PDFDocument>();

/**
 * Caches the in-memory document for a freshly written PDF, so that signing does not have to parse
 * it.
 */
export const cachePdfDocument = (bytes: Uint8Array, document: PDFDocument): void => {
  cache.set(bytes, document);
};

/**
 * Returns a PDF's document for an incremental update: from the cache on first use, otherwise by
 * parsing. Parsing the longest decision takes as long as rendering it, and the same Lambda renders
 * and signs.
 */
export const loadPdfForUpdate = async (bytes: Uint8Array): Promise<PDFDocument> => {
  const document = cache.get(bytes);
  if (!document) {
    return PDFDocument.load(bytes, {
      forIncrementalUpdate: true,
      updateMetadata: false,
      parseSpeed: ParseSpeeds.Fastest,
    });
  }
  cache.delete(bytes);
  const { start, last } = findXrefStream(bytes);
  const { context } = document;
  Object.assign(context.pdfFileDetails, {
    pdfSize: bytes.length,
    prevStartXRef: start,
    useObjectStreams: true,
    originalBytes: bytes,
  });
  // The writer allocated object numbers for its streams and then released them, but they are in use
  // in the file.
  context.largestObjectNumber = last;
  document.takeSnapshot();
  return document;
};

/**
 * Finds the offset of the cross-reference stream and its object number, which is the highest in the
 * file.
 */
const findXrefStream = (bytes: Uint8Array): { readonly start: number; readonly last: number } => {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const ending = file.toString("latin1", bytes.length - 64);
  const start = matchNumber(/startxref\s+(\d+)\s+%%EOF\s*$/, ending);
  return {
    start,
    last: matchNumber(/^\s*(\d+) 0 obj/, file.toString("latin1", start, start + 32)),
  };
};

const matchNumber = (pattern: RegExp, text: string): number => {
  const [, digits] = pattern.exec(text) ?? [];
  if (digits === undefined) throw new RangeError("PDF has no readable cross-reference stream");
  return Number(digits);
};
