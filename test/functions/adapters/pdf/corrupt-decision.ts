import { unzlibSync, zlibSync } from "fflate";
import type { PDFRawStream } from "pdf-lib";
import { PDFArray, PDFDict, PDFDocument, PDFName } from "pdf-lib";

/** A deliberate layout defect, applied to each page's content stream or to the whole document. */
export type Corruption = {
  readonly content?: (content: string) => string;
  readonly document?: (document: PDFDocument) => void;
};

const prependOperators = (operators: string): Corruption => ({
  content: (content) => `${operators} ${content}`,
});

/** Deliberate violations of Decree 30/2020 that the layout checks must detect. */
export const corruptions = {
  smaller: prependOperators("0.7 0 0 0.7 0 0 cm"),
  "up and to the right": prependOperators("1 0 0 1 60 60 cm"),
  "down and to the left": prependOperators("1 0 0 1 -130 -80 cm"),
  "with loose letters": prependOperators("0.6 Tc"),
  slanting: prependOperators("1 0.05 0 1 0 0 cm"),
  "crossed out": { content: (content) => `${content} 0 g 0 0 600 850 re f` },
  "with ink under the seal": prependOperators("q 0 g 0 0 600 850 re f Q"),
  "with longer rules": {
    content: (content) => content.replaceAll(/(\S+) (\S+) l S/gu, (_, x, y) => `${Number(x) + 90} ${y} l S`),
  },
  "with larger letters": {
    content: (content) => content.replaceAll(/(\S+) Tf/gu, (_, size) => `${Number(size) * 1.3} Tf`),
  },
  "with another cut": {
    document: ({ context }) => {
      for (const [, entry] of context.enumerateIndirectObjects()) {
        if (!(entry instanceof PDFDict)) continue;
        for (const key of ["BaseFont", "FontName"].map((name) => PDFName.of(name))) {
          const name = entry.get(key);
          if (name instanceof PDFName) entry.set(key, PDFName.of(`${name.decodeText()}-other`));
        }
      }
    },
  },
  "on smaller paper": {
    document: (document) => {
      for (const page of document.getPages()) page.setMediaBox(0, 0, 560, 800);
    },
  },
} as const satisfies Record<string, Corruption>;

/** Returns a copy of a PDF with a layout defect applied. */
export const corruptDecision = async (pdf: Uint8Array, corruption: Corruption): Promise<Uint8Array> => {
  const document = await PDFDocument.load(pdf, { updateMetadata: false });
  const { content, document: change } = corruption;
  change?.(document);
  for (const { node } of document.getPages()) {
    if (!content) continue;
    const contents = node.lookup(PDFName.of("Contents"));
    const stream = (contents instanceof PDFArray ? contents.lookup(0) : contents) as PDFRawStream;
    const drawn = content(Buffer.from(unzlibSync(stream.contents)).toString("latin1"));
    const bytes = zlibSync(Buffer.from(drawn, "latin1"));
    const written = document.context.stream(bytes, { Filter: "FlateDecode" });
    node.set(PDFName.of("Contents"), document.context.register(written));
  }
  return document.save({ updateFieldAppearances: false });
};
