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
import { reportHandledError } from "#functions/platform/report-failure.ts";
import { sum } from "#schemas/values/sum.ts";
import { listContentStreams, listMarks, readOperators } from "./page-marks.ts";

/** Signatures and seals may cover this share of a page. Even a smaller picture can hide a name. */
const maxSignatureAreaShare = 0.15;

/**
 * Returns whether a signed PDF shows the same pages as the drawn one, apart from signature fields. Comparing bytes
 * would not do: some signing software rewrites the file, and an incremental update can replace a page while the
 * original bytes stay in place.
 */
export async function showsSamePages(
  signed: Uint8Array,
  drawn: Uint8Array,
  { ignoresLetterhead = false } = {},
): Promise<boolean> {
  try {
    const [pages, expected] = [await loadPages(signed), await loadPages(drawn)];
    if (ignoresLetterhead && pages[0] && expected[0]) removeLetterheadAdditions(pages[0], expected[0]);
    return pages.every(hasSmallSignatures) && pages.map(hashPage).join() === expected.map(hashPage).join();
  } catch (error) {
    reportHandledError(error, "Compare signed pages");
    return false;
  }
}

/** A photo that lies across an upright page still covers more than this share of it. */
const minScanAreaShare = 1 / 3;

/** Pictures decide, not text: a scanner may add the text that it has recognised. */
export async function isScan(pdf: Uint8Array): Promise<boolean> {
  try {
    return (await loadPages(pdf)).every((page) => {
      const marks = listMarks(listContentStreams(page).map(readOperators).join("\n"), page.node.Resources());
      const area = sum(marks.map(({ pictureArea = 0 }) => pictureArea));
      return area >= minScanAreaShare * page.getWidth() * page.getHeight();
    });
  } catch (error) {
    reportHandledError(error, "Look for scanned pages");
    return false;
  }
}

/** The empty password opens a file that is only protected against editing. */
const loadPages = async (pdf: Uint8Array): Promise<PDFPage[]> =>
  (await PDFDocument.load(pdf, { updateMetadata: false, parseSpeed: Infinity, password: "" })).getPages();

/** The number and date stand within 50 mm of the top edge, and the title below them. */
const letterheadHeightPoints = 142;

/** Takes off what an editor has laid over the letterhead: notes, and content that follows the page's own. */
function removeLetterheadAdditions(page: PDFPage, drawn: PDFPage): void {
  const { doc, node } = page;
  const isBelow = ({ y }: { readonly y: number }) => y < page.getHeight() - letterheadHeightPoints;
  const annotations = listAnnotations(page).filter((annotation) => isBelow(rectangleOf(annotation)));
  const streams = listContentStreams(page);
  const last = streams.findLastIndex((stream) => listMarks(readOperators(stream), node.Resources()).some(isBelow));
  node.set(PDFName.of("Annots"), doc.context.obj(annotations));
  node.set(PDFName.of("Contents"), doc.context.obj(streams.slice(0, last + 1)));
  for (const [kind, entry] of node.Resources()?.entries() ?? []) {
    const [named, own] = [doc.context.lookup(entry), drawn.node.Resources()?.lookup(kind)];
    if (!(named instanceof PDFDict)) continue;
    for (const name of named.keys()) if (!(own instanceof PDFDict && own.has(name))) named.delete(name);
  }
}

const listAnnotations = ({ doc, node }: PDFPage): PDFDict[] =>
  (node.Annots()?.asArray() ?? []).map((entry) => doc.context.lookup(entry, PDFDict));

const rectangleOf = (annotation: PDFDict) => annotation.lookup(PDFName.of("Rect"), PDFArray).asRectangle();

function hasSmallSignatures(page: PDFPage): boolean {
  const boxes = listAnnotations(page).filter(isSignatureField).map(rectangleOf);
  const area = sum(boxes.map(({ width, height }) => Math.abs(width * height)));
  return area <= maxSignatureAreaShare * page.getWidth() * page.getHeight();
}

const isSignatureField = (annotation: PDFDict): boolean =>
  annotation.lookup(PDFName.of("Subtype")) === PDFName.of("Widget") &&
  [annotation, annotation.lookupMaybe(PDFName.of("Parent"), PDFDict)].some(
    (field) => field?.lookup(PDFName.of("FT")) === PDFName.of("Sig"),
  );

/** Entries that say how a stream is stored, or that viewers ignore. */
const storageKeys: ReadonlySet<string> = new Set(["/Length", "/Filter", "/DecodeParms", "/ProcSet"]);
/** pdf-lib cannot decode these, and scanners use them. */
const pictureFilters = /DCT|JPX|CCITT|JBIG2/u;
/** Our own pages nest less deeply. The limit also ends a circle of references. */
const maxDepth = 16;

/** Hashes what a page draws and what it draws with, whatever the object numbers and compression. */
function hashPage(page: PDFPage): string {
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
    if (object instanceof PDFRawStream) {
      const isEncodedPicture = pictureFilters.test(object.dict.lookup(PDFName.of("Filter"))?.toString() ?? "");
      const data = isEncodedPicture ? object.contents : decodePDFRawStream(object).decode();
      return `${hashObject(object.dict, depth)} ${sha256(data)}`;
    }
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
  const { x, y, width, height } = page.getCropBox();
  return [
    ...[x, y, width, height, page.getRotation().angle].map(Math.round),
    ...listContentStreams(page).map(readOperators).flatMap(hashContent),
    hashObject(page.node.Resources(), 0),
    ...listAnnotations(page)
      .filter((annotation) => !isSignatureField(annotation))
      .flatMap((note) =>
        ["Subtype", "Rect", "Contents", "V", "AP"].map((key) => hashObject(note.get(PDFName.of(key)), 0)),
      ),
  ].join(" ");
}

/** Editors wrap a page's content in streams that only save and restore the graphics state. */
const hashContent = (operators: string): string[] => (/^[qQ\s]*$/u.test(operators) ? [] : [sha256(operators)]);

const sha256 = (data: string | Uint8Array): string => createHash("sha256").update(data).digest("hex");
