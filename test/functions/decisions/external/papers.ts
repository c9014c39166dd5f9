import { encode } from "jpeg-js";
import { PDFDocument, type PDFPage } from "pdf-lib";

/** Changes the first page as an editor does, and leaves any signature intact. */
export async function editPage(pdf: Uint8Array, change: (page: PDFPage) => void): Promise<Uint8Array> {
  const document = await PDFDocument.load(pdf, { forIncrementalUpdate: true });
  change(document.getPage(0));
  return document.save();
}

export const overwriteName = (pdf: Uint8Array) =>
  editPage(pdf, (page) => {
    page.drawText("HTX Khac", { x: 90, y: 400 });
  });

/** Adds the document security store of ISO 32000-2, which holds certificates and revocation data. */
export const addValidationData = (pdf: Uint8Array) =>
  editPage(pdf, ({ doc: { catalog, context } }) => {
    const store = context.obj({ Certs: [context.register(context.stream("certificate"))] });
    catalog.set(context.obj("DSS"), context.register(store));
  });

const aJpeg = () => Uint8Array.from(encode({ width: 8, height: 8, data: Buffer.alloc(256, 240) }).data);

/** A page that is one picture, with the text that the scanner has recognised, if any. */
export async function aScan(recognised?: string): Promise<Uint8Array> {
  const document = await PDFDocument.create({ updateMetadata: false });
  const page = document.addPage();
  page.drawImage(await document.embedJpg(aJpeg()), page.getSize());
  if (recognised) page.drawText(recognised, { x: 90, y: 400, opacity: 0 });
  return document.save();
}

/** A page of text from a word processor, with a picture of the seal. */
export async function aRetypedDecision(): Promise<Uint8Array> {
  const document = await PDFDocument.create({ updateMetadata: false });
  const page = document.addPage();
  page.drawText("QUYET DINH\nTang Co thi dua cho HTX Khac", { x: 90, y: 600 });
  page.drawImage(await document.embedJpg(aJpeg()), { x: 330, y: 200, width: 100, height: 100 });
  return document.save();
}
