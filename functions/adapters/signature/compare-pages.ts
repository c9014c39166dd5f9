import { createHash } from "node:crypto";
import {
  decodePDFRawStream,
  PDFArray,
  PDFDict,
  PDFDocument,
  PDFName,
  PDFNumber,
  type PDFObject,
  type PDFPage,
  PDFRawStream,
} from "pdf-lib";
import { reportHandledError } from "../../platform/report-failure.ts";

/** Signatures and seals may cover this share of a page. Even a smaller picture can hide a name. */
const maxSignatureAreaShare = 0.15;

/**
 * Returns whether a signed PDF shows the same pages as the drawn one, apart from signature fields.
 * Comparing bytes would not do: some signing software rewrites the file, and an incremental update
 * can replace a page while the original bytes stay in place.
 */
export const showsSamePages = async (signed: Uint8Array, drawn: Uint8Array): Promise<boolean> => {
  const expected = (await loadPages(drawn)).map(hashPage);
  try {
    const pages = await loadPages(signed);
    return pages.every(hasOnlySignatureFields) && pages.map(hashPage).join() === expected.join();
  } catch (error) {
    reportHandledError(error, "Compare signed pages");
    // The drawn document can be parsed, so one that cannot is another document.
    return false;
  }
};

const loadPages = async (pdf: Uint8Array): Promise<PDFPage[]> =>
  (await PDFDocument.load(pdf, { updateMetadata: false, parseSpeed: Infinity })).getPages();

const hasOnlySignatureFields = (page: PDFPage): boolean => {
  const { context } = page.doc;
  const annotations = (page.node.Annots()?.asArray() ?? []).map((entry) => context.lookup(entry, PDFDict));
  const area = annotations
    .map((annotation) => annotation.lookup(PDFName.of("Rect"), PDFArray).asRectangle())
    .reduce((sum, { width, height }) => sum + Math.abs(width * height), 0);
  return annotations.every(isSignatureField) && area <= maxSignatureAreaShare * page.getWidth() * page.getHeight();
};

const isSignatureField = (annotation: PDFDict): boolean =>
  annotation.lookup(PDFName.of("Subtype")) === PDFName.of("Widget") &&
  [annotation, annotation.lookupMaybe(PDFName.of("Parent"), PDFDict)].some(
    (field) => field?.lookup(PDFName.of("FT")) === PDFName.of("Sig"),
  );

/** Entries that say how a stream is stored, or that viewers ignore. */
const storageKeys: ReadonlySet<string> = new Set(["/Length", "/Filter", "/DecodeParms", "/ProcSet"]);
/** Our own pages nest less deeply. The limit also ends a circle of references. */
const maxDepth = 16;

/** Hashes what a page draws and what it draws with, whatever the object numbers and compression. */
const hashPage = (page: PDFPage): string => {
  const { context } = page.doc;
  const cache = new Map<PDFObject | undefined, string>();
  const hashObject = (entry: PDFObject | undefined, depth: number): string => {
    if (depth > maxDepth) throw new RangeError("PDF objects are nested too deeply");
    const object = context.lookup(entry);
    const hash = cache.get(object) ?? sha256(describe(object, depth + 1));
    cache.set(object, hash);
    return hash;
  };
  const describe = (object: PDFObject | undefined, depth: number): string => {
    if (object instanceof PDFRawStream)
      return `${hashObject(object.dict, depth)} ${sha256(decodePDFRawStream(object).decode())}`;
    if (object instanceof PDFArray)
      return `[${object
        .asArray()
        .map((item) => hashObject(item, depth))
        .join()}]`;
    if (object instanceof PDFDict)
      return object
        .entries()
        .filter(([key]) => !storageKeys.has(key.asString()))
        .map(([key, value]) => [key.asString(), hashObject(value, depth)] as const)
        .filter(([, hash]) => hash !== sha256(""))
        .toSorted(([a], [b]) => (a < b ? -1 : 1))
        .join();
    return object instanceof PDFNumber ? object.asNumber().toFixed(2) : (object?.toString() ?? "");
  };
  const contents = page.node.Contents();
  const streams = contents instanceof PDFArray ? contents.asArray() : [contents];
  const { x, y, width, height } = page.getCropBox();
  return [
    ...[x, y, width, height, page.getRotation().angle].map(Math.round),
    ...streams.map((stream) => context.lookup(stream)).flatMap(hashContent),
    hashObject(page.node.Resources(), 0),
  ].join(" ");
};

/** Editors wrap a page's content in streams that only save and restore the graphics state. */
const hashContent = (stream: PDFObject | undefined): string[] => {
  if (!(stream instanceof PDFRawStream)) throw new TypeError("Page content is not a stream");
  const operators = Buffer.from(decodePDFRawStream(stream).decode()).toString("latin1");
  return /^[qQ\s]*$/u.test(operators) ? [] : [sha256(operators)];
};

const sha256 = (data: string | Uint8Array): string => createHash("sha256").update(data).digest("hex");
