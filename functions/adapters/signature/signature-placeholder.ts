import { PDFArray, PDFDict, PDFHexString, PDFName, PDFString, PDFDocument, ParseSpeeds, type PDFRef } from "pdf-lib";
import { formatPdfDate, type SignatureMetadata } from "./signature-facts.ts";

/** The byte range of the signature's hex string, including its angle brackets. */
type ContentsRange = { readonly start: number; readonly end: number };

const offsetPlaceholder = 9_999_999_999;

/**
 * Appends a zero-filled signature to a PDF as an incremental update and sets its `ByteRange`. Returns the new file and
 * the range to fill in.
 */
export async function addSignaturePlaceholder(
  pdf: Uint8Array,
  metadata: SignatureMetadata,
  length: number,
): Promise<{ readonly bytes: Uint8Array; readonly contentsRange: ContentsRange }> {
  const document = await PDFDocument.load(pdf, {
    forIncrementalUpdate: true,
    updateMetadata: false,
    parseSpeed: ParseSpeeds.Fastest,
  });
  addEmptySignature(document, metadata, length);

  const bytes = await document.save({
    // An incremental update must use the same cross-reference format as the original file.
    useObjectStreams: document.context.pdfFileDetails.useObjectStreams,
    addDefaultPage: false,
    updateFieldAppearances: false,
    objectsPerTick: Number.POSITIVE_INFINITY,
  });

  const contentsRange = findContentsRange(bytes, pdf.length, length);
  setByteRange(bytes, pdf.length, contentsRange);
  return { bytes, contentsRange };
}

const valueKey = PDFName.of("V");

/** Fills the first empty signature field, or a new one. The first signature also certifies the document. */
function addEmptySignature(document: PDFDocument, metadata: SignatureMetadata, length: number): void {
  const { context } = document;
  const fields = getSignatureFields(document);
  const isFirstSignature = fields.every((field) => !field.has(valueKey));

  const signature = context.register(
    context.obj({
      Type: "Sig",
      Filter: "Adobe.PPKLite",
      SubFilter: "ETSI.CAdES.detached",
      ByteRange: [0, offsetPlaceholder, offsetPlaceholder, offsetPlaceholder],
      Contents: PDFHexString.of("00".repeat(length)),
      M: PDFString.of(formatPdfDate(metadata.at)),
      Reason: PDFHexString.fromText(metadata.reason),
      Name: PDFHexString.fromText(metadata.name),
      ...(isFirstSignature && { Reference: [furtherSignaturesOnly] }),
    }),
  );
  if (isFirstSignature) document.catalog.set(PDFName.of("Perms"), context.obj({ DocMDP: signature }));

  const emptyField = fields.find((field) => !field.has(valueKey));
  (emptyField ?? addSignatureField(document, fields.length + 1)).set(valueKey, signature);
}

/** DocMDP level 2: the first signature permits only form filling and further signatures. */
const furtherSignaturesOnly = {
  Type: "SigRef",
  TransformMethod: "DocMDP",
  TransformParams: { Type: "TransformParams", P: 2, V: "1.2" },
};

const getSignatureFields = ({ catalog, context }: PDFDocument): PDFDict[] =>
  (catalog.getAcroForm()?.dict.lookupMaybe(PDFName.of("Fields"), PDFArray)?.asArray() ?? [])
    .map((entry) => context.lookup(entry, PDFDict))
    .filter((field) => field.get(PDFName.of("FT")) === PDFName.of("Sig"));

/**
 * The product signs a PDF once. For a second signature this must change: adding its field rewrites the first page's list
 * of contents, which the first signature forbids.
 */
function addSignatureField(document: PDFDocument, order: number): PDFDict {
  const { context, catalog } = document;
  const page = document.getPage(0);
  const field = context.obj({
    Type: "Annot",
    Subtype: "Widget",
    FT: "Sig",
    T: PDFString.of(`Signature${order}`),
    F: 132,
    P: page.ref,
    Rect: [0, 0, 0, 0],
  });
  const reference: PDFRef = context.register(field);
  page.node.addAnnot(reference);
  const form = catalog.getOrCreateAcroForm();
  const fields = form.dict.lookupMaybe(PDFName.of("Fields"), PDFArray) ?? context.obj([]);
  fields.push(reference);
  form.dict.set(PDFName.of("Fields"), fields);
  form.dict.set(PDFName.of("SigFlags"), context.obj(3));
  return field;
}

function findContentsRange(bytes: Uint8Array, from: number, length: number): ContentsRange {
  const start = findOffset(bytes, `<${"00".repeat(length)}>`, from);
  return { start, end: start + 2 * length + 2 };
}

/** Overwrites the placeholder, padded with spaces to the same length, so that no offsets change. */
function setByteRange(bytes: Uint8Array, from: number, { start, end }: ContentsRange) {
  const blank = `[ 0 ${offsetPlaceholder} ${offsetPlaceholder} ${offsetPlaceholder} ]`;
  const byteRange = `[ 0 ${start} ${end} ${bytes.length - end} ]`.padEnd(blank.length, " ");
  bytes.set(Buffer.from(byteRange, "latin1"), findOffset(bytes, blank, from));
}

function findOffset(bytes: Uint8Array, text: string, from: number): number {
  const position = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).indexOf(text, from, "latin1");
  if (position === -1) throw new RangeError("Signature placeholder was not found in the prepared PDF");
  return position;
}
