import { deflateSync } from "node:zlib";

/**
 * PDF object bodies keyed by object number. A stream's body is a buffer that includes its
 * dictionary.
 */
export type PdfObjectBodies = Readonly<Record<number, string | Buffer>>;

/** The catalog, page tree and page of an empty one-page PDF. */
const minimalPdfObjects: PdfObjectBodies = {
  1: "<< /Type /Catalog /Pages 2 0 R >>",
  2: "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
  3: "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] >>",
};

/**
 * Builds a minimal one-page PDF with a correct cross-reference table. `bodies` adds or replaces
 * objects.
 */
export const makePdf = (bodies: PdfObjectBodies = {}, trailer = ""): Buffer => {
  const pieces: Buffer[] = [Buffer.from("%PDF-1.7\n%\xe2\xe3\xcf\xd3\n", "latin1")];
  const offsets = new Map<number, number>();
  const length = () => pieces.reduce((sum, piece) => sum + piece.length, 0);
  const all = { ...minimalPdfObjects, ...bodies };
  for (const [number, body] of Object.entries(all)) {
    offsets.set(Number(number), length());
    pieces.push(Buffer.from(`${number} 0 obj\n`), Buffer.from(body), Buffer.from("\nendobj\n"));
  }
  const start = length();
  const rows = [...offsets].map(([number, offset]) => `${number} 1\n${String(offset).padStart(10, "0")} 00000 n \n`);
  pieces.push(
    Buffer.from(`xref\n0 1\n0000000000 65535 f \n${rows.join("")}`),
    Buffer.from(`trailer\n<< /Size 100 /Root 1 0 R ${trailer} >>\nstartxref\n${start}\n%%EOF\n`),
  );
  return Buffer.concat(pieces);
};

/** Appends objects to a PDF with a cross-reference table, and keeps its trailer. */
export function appendObjects(pdf: Buffer, bodies: PdfObjectBodies): Buffer {
  let text = pdf.toString("latin1");
  const [, entries = "", previous] = /trailer\s*<<([^]*)>>\s*startxref\s+(\d+)/u.exec(
    text.slice(text.lastIndexOf("trailer")),
  )!;

  let rows = "";
  for (const [number, body] of Object.entries(bodies)) {
    rows += `${number} 1\n${String(text.length).padStart(10, "0")} 00000 n \n`;
    text += `${number} 0 obj\n${body.toString("latin1")}\nendobj\n`;
  }
  const trailer = `<< ${entries.replaceAll(/\/(?:Prev|Size) \d+/gu, "")} /Size 100000 /Prev ${previous} >>`;
  return Buffer.from(`${text}xref\n${rows}trailer\n${trailer}\nstartxref\n${text.length}\n%%EOF\n`, "latin1");
}

/** Builds the body of a PDF stream object. */
export const makeStream = (dictionary: string, data: Buffer): Buffer =>
  Buffer.concat([
    Buffer.from(`<< ${dictionary} /Length ${data.length} >>\nstream\n`),
    data,
    Buffer.from("\nendstream"),
  ]);

/** Builds the body of a compressed PDF object stream that contains `objects`. */
export const makeObjectStream = (objects: Readonly<Record<number, string>>, extraEntries = ""): Buffer => {
  const parts = Object.entries(objects);
  let offset = 0;
  const heads = parts.map(([number, text]) => {
    const head = `${number} ${offset}`;
    offset += text.length + 1;
    return head;
  });
  const first = `${heads.join(" ")}\n`;
  const data = deflateSync(first + parts.map(([, text]) => text).join("\n"));
  return makeStream(
    `/Type /ObjStm /N ${parts.length} /First ${first.length} /Filter /FlateDecode ${extraEntries}`,
    data,
  );
};
