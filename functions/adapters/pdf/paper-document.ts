import {
  type PDFContext,
  PDFDocument,
  PDFHexString,
  PDFName,
  PDFNumber,
  type PDFPage,
  type PDFRef,
  PDFStreamWriter,
  PDFString,
} from "pdf-lib";
import { addArchiveEntries, type PaperFacts } from "./archive-entries.ts";
import { keepDrawn } from "./drawn-documents.ts";
import { embeddedFont, packed } from "./embedded-font.ts";
import { sheet, type Sheet } from "./measures.ts";
import { pagePen } from "./page-pen.ts";
import type { Pen, Rectangle, Shared } from "./pen.ts";
import { structure } from "./structure.ts";

/** Pictures that a configured organisation puts on its papers, PNG with a transparent ground. */
export type Stamps = { readonly seal?: Uint8Array; readonly signature?: Uint8Array };

/** A document being drawn; `finish` gives the file, the same bytes for the same facts and strokes. */
export type PaperDocument = Awaited<ReturnType<typeof paperDocument>>;

/** Opens an empty document that is made to be archived. */
export const paperDocument = async (facts: PaperFacts, stamps: Stamps = {}) => {
  const document = await PDFDocument.create({ updateMetadata: false });
  const { context, catalog } = document;
  const images = {
    ...(stamps.seal && { seal: (await document.embedPng(stamps.seal)).ref }),
    ...(stamps.signature && { signature: (await document.embedPng(stamps.signature)).ref }),
  };
  const { shared, resources } = sharedParts(context);
  const pens: Pen[] = [];

  return {
    /** Whether the organisation's own picture is to be shown there. */
    has: (image: keyof Stamps) => images[image] !== undefined,

    addPage: (size: Sheet = sheet): Pen => {
      const added = pagePen(size, shared);
      pens.push(added);
      return added;
    },

    finish: async (): Promise<Uint8Array> => {
      addArchiveEntries(document, facts);
      const all = resources(images);
      const elements = structure(context);
      for (const { content, marks, fields, sheet: size } of pens) {
        const page = document.addPage([size.width, size.height]);
        const entries = context.obj({
          Contents: context.register(packed(context, content())),
          Resources: all,
          StructParents: elements.addMarks(page.ref, marks),
          // Seals are transparent; the page says in which colours they are mixed.
          Group: { Type: "Group", S: "Transparency", CS: "DeviceRGB" },
          Tabs: "S",
        });
        for (const [name, value] of entries.entries()) page.node.set(name, value);
        for (const { place, tag } of fields) {
          const field = addSignatureField(document, page, { place, name: tag.alt ?? "" });
          const key = elements.addAnnotation(page.ref, field.reference, tag);
          field.dictionary.set(PDFName.of("StructParent"), PDFNumber.of(key));
        }
      }
      catalog.set(PDFName.of("StructTreeRoot"), elements.finish());
      await document.flush();
      const writer = PDFStreamWriter.forContext(context, Infinity, true, objectsTogether);
      const bytes = await writer.serializeToBuffer();
      keepDrawn(bytes, document);
      return bytes;
    },
  };
};

/** In one compressed stream: more are smaller, and slower to look one up in. */
const objectsTogether = 400;

type Named = { readonly place: Rectangle; readonly name: string };

/**
 * Adds an empty signature field where the seal is shown, so that signing only fills it in and the
 * unsigned file stays a prefix of the signed one.
 */
const addSignatureField = (
  document: PDFDocument,
  page: PDFPage,
  { place: { x, y, width, height }, name }: Named,
) => {
  const { context } = document;
  // An empty picture: the page itself shows the seal, and the archive format asks for an appearance.
  const appearance = context.stream("", {
    Type: "XObject",
    Subtype: "Form",
    BBox: [0, 0, width, height],
  });
  const dictionary = context.obj({
    Type: "Annot",
    Subtype: "Widget",
    FT: "Sig",
    T: PDFString.of("Organisation"),
    TU: PDFHexString.fromText(name),
    Rect: [x, y, x + width, y + height].map((side) => Math.round(side * 100) / 100),
    F: 132,
    P: page.ref,
    AP: { N: context.register(appearance) },
  });
  const reference = context.register(dictionary);
  page.node.addAnnot(reference);
  document.catalog.set(PDFName.of("AcroForm"), context.obj({ Fields: [reference], SigFlags: 3 }));
  return { reference, dictionary };
};

/** The cuts of a document and what its pages show alike; `resources` writes them once, for all pages. */
const sharedParts = (context: PDFContext) => {
  const fonts = {
    regular: embeddedFont("regular"),
    bold: embeddedFont("bold"),
    italic: embeddedFont("italic"),
    boldItalic: embeddedFont("boldItalic"),
  };
  const drawings = new Map<string | object, { readonly name: string; readonly drawn: Pen }>();
  const shared: Shared = {
    font: (style) => fonts[style],
    drawing: (key, make) => {
      const before = drawings.get(key);
      if (before) return before.name;
      const name = `shared${drawings.size + 1}`;
      drawings.set(key, { name, drawn: make() });
      return name;
    },
  };

  return {
    shared,

    resources: (images: Readonly<Record<string, PDFRef>>): PDFRef => {
      const embedded = Object.entries(fonts).flatMap(([style, font]) => {
        const reference = font.embed(context);
        return reference ? [[style, reference] as const] : [];
      });
      const Font = context.obj(Object.fromEntries(embedded));
      const ExtGState = context.obj({ inked: { Type: "ExtGState", ca: 0.8, CA: 0.8 } });
      const within = context.register(context.obj({ Font, ExtGState, XObject: images }));
      const drawn = Array.from(
        drawings.values(),
        (drawing) => [drawing.name, formOf(context, drawing.drawn, within)] as const,
      );
      const XObject = { ...Object.fromEntries(drawn), ...images };
      return context.register(context.obj({ Font, ExtGState, XObject }));
    },
  };
};

const formOf = (context: PDFContext, { content }: Pen, Resources: PDFRef): PDFRef =>
  context.register(
    packed(context, content(), {
      Type: "XObject",
      Subtype: "Form",
      // Upright or on its side.
      BBox: [0, -sheet.height, sheet.height, sheet.height],
      Resources,
    }),
  );
