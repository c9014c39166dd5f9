import * as mupdf from "mupdf";

/** A PDF parsed by MuPDF, which is independent of the code that wrote it. */
export type ParsedPdf = {
  readonly bytes: Buffer;
  readonly trailer: mupdf.PDFObject;
  readonly catalog: mupdf.PDFObject;
  readonly pages: readonly mupdf.PDFObject[];
  /** Every indirect object in the file. */
  readonly objects: readonly mupdf.PDFObject[];
  readonly xmp: string;
};

/** Returns whether a PDF object has a value at the given key path. */
export const hasPath = (object: mupdf.PDFObject, ...path: string[]) => !object.get(...path).isNull();
/** Returns the entries of a PDF array, or an empty list for any other object. */
export const arrayItems = (array: mupdf.PDFObject) =>
  Array.from({ length: array.isArray() ? array.length : 0 }, (_, index) => array.get(index));
/** Returns all dictionaries with the given `/Type`. */
export const objectsOfType = ({ objects }: ParsedPdf, type: string) =>
  objects.filter((entry) => entry.isDictionary() && hasPath(entry, "Type") && entry.get("Type").asName() === type);
/** Returns a page's decoded content streams as one string. */
export const readPageContent = (page: mupdf.PDFObject) => {
  const content = page.get("Contents");
  const streams = content.isArray() ? arrayItems(content) : [content];
  return streams.map((stream) => stream.readStream().asString()).join("\n");
};
/**
 * Returns whether an annotation has an all-zero rectangle. An invisible signature needs no
 * appearance stream.
 */
export const isInvisible = (annotation: mupdf.PDFObject) =>
  arrayItems(annotation.get("Rect")).every((side) => side.asNumber() === 0);
/** Returns the font descriptors of a PDF. */
export const fontDescriptors = (pdf: ParsedPdf) => objectsOfType(pdf, "FontDescriptor");
/** Returns the elements of a PDF's structure tree. */
export const structureElements = (pdf: ParsedPdf) =>
  pdf.objects.filter(
    (entry) => entry.isDictionary() && hasPath(entry, "S") && hasPath(entry, "P") && hasPath(entry, "K"),
  );

/** Returns a lookup of glyph advance widths in a TrueType file, in thousandths of an em. */
export const readGlyphAdvances = (file: Buffer) => {
  const tableOffset = (tag: string) => {
    const recordOffset =
      12 +
      16 *
        Array.from({ length: file.readUInt16BE(4) }, (_, index) =>
          file.toString("latin1", 12 + 16 * index, 16 + 16 * index),
        ).indexOf(tag);
    return file.readUInt32BE(recordOffset + 8);
  };
  const [head, hmtx] = [tableOffset("head"), tableOffset("hmtx")];
  return (glyph: number) => (file.readUInt16BE(hmtx + 4 * glyph) * 1000) / file.readUInt16BE(head + 18);
};

/** Opens a PDF with MuPDF for object-level access. */
export const openPdf = (file: Uint8Array): mupdf.PDFDocument => {
  const document = mupdf.Document.openDocument(file, "application/pdf");
  if (document instanceof mupdf.PDFDocument) return document;
  throw new Error("not a PDF");
};

/** Parses a PDF into the parts that the PDF/A checks inspect. */
export const readPdf = (file: Uint8Array): ParsedPdf => {
  const document = openPdf(file);
  const trailer = document.getTrailer();
  const catalog = trailer.get("Root");
  const objects = Array.from({ length: document.countObjects() - 1 }, (_, index) => document.newIndirect(index + 1));
  return {
    bytes: Buffer.from(file),
    trailer,
    catalog,
    pages: Array.from({ length: document.countPages() }, (_, index) => document.findPage(index)),
    objects: objects.filter((entry) => !entry.resolve().isNull()),
    xmp: hasPath(catalog, "Metadata") ? catalog.get("Metadata").readStream().asString() : "",
  };
};
