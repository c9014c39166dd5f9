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
import { createEmbeddedFont, createCompressedStream, type EmbeddedFont } from "../drawing/embedded-font.ts";
import { a4Portrait, type PageSize } from "../drawing/measures.ts";
import { createPagePen } from "../drawing/page-pen.ts";
import type { Pen, Rectangle, SharedPdfResources } from "../drawing/pen.ts";
import type { Typeface } from "../drawing/type-face.ts";
import { addPdfAEntries, type PdfMetadata } from "./pdfa-metadata.ts";
import { createStructureTree } from "./structure.ts";

/** The organisation's seal and signature images, as PNGs with a transparent background. */
export type SealImages = { readonly seal?: Uint8Array; readonly signature?: Uint8Array };

/**
 * A PDF under construction. `finish` returns the file, which is deterministic for the same metadata and drawing calls.
 */
export type PdfBuilder = Awaited<ReturnType<typeof createPdfBuilder>>;

/** Creates a builder for an empty, tagged PDF/A document. */
export async function createPdfBuilder(metadata: PdfMetadata, sealImages: SealImages = {}) {
  const document = await PDFDocument.create({ updateMetadata: false });
  const { context, catalog } = document;
  const images = {
    ...(sealImages.seal && { seal: (await document.embedPng(sealImages.seal)).ref }),
    ...(sealImages.signature && { signature: (await document.embedPng(sealImages.signature)).ref }),
  };
  const { shared, resources } = createSharedResources(context);
  const pens: Pen[] = [];

  return {
    hasImage: (image: keyof SealImages) => images[image] !== undefined,

    addPage: (size: PageSize = a4Portrait): Pen => {
      const pen = createPagePen(size, shared);
      pens.push(pen);
      return pen;
    },

    finish: async (): Promise<Uint8Array> => {
      addPdfAEntries(document, metadata);

      const pageResources = resources(images);
      const structure = createStructureTree(context);
      for (const pen of pens) writePage(document, pen, pageResources, structure);
      catalog.set(PDFName.of("StructTreeRoot"), structure.finish());

      await document.flush();
      const writer = PDFStreamWriter.forContext(context, Infinity, true, objectsPerStream);
      return writer.serializeToBuffer();
    },
  };
}

/** Adds a drawn page and its signature fields to the document and to its structure tree. */
function writePage(
  document: PDFDocument,
  { content, marks, fields, pageSize }: Pen,
  resources: PDFRef,
  structure: ReturnType<typeof createStructureTree>,
): void {
  const { context } = document;
  const page = document.addPage([pageSize.width, pageSize.height]);
  const entries = context.obj({
    Contents: context.register(createCompressedStream(context, content())),
    Resources: resources,
    StructParents: structure.addMarks(page.ref, marks),
    // Seals are transparent, so the page must declare its blending colour space.
    Group: { Type: "Group", S: "Transparency", CS: "DeviceRGB" },
    Tabs: "S",
  });
  for (const [name, value] of entries.entries()) page.node.set(name, value);

  for (const { area, tag } of fields) {
    const field = addSignatureField(document, page, { area, name: tag.alt ?? "" });
    const key = structure.addAnnotation(page.ref, field.reference, tag);
    field.dictionary.set(PDFName.of("StructParent"), PDFNumber.of(key));
  }
}

/** Objects per compressed stream. More gives a smaller file but slower lookups. */
const objectsPerStream = 400;

type SignatureFieldOptions = { readonly area: Rectangle; readonly name: string };

/**
 * Adds an empty signature field over the seal. Signing only fills it in, so the unsigned file remains a prefix of the
 * signed one.
 */
function addSignatureField(
  document: PDFDocument,
  page: PDFPage,
  { area: { x, y, width, height }, name }: SignatureFieldOptions,
) {
  const { context } = document;
  // PDF/A requires an appearance stream. It is empty because the page itself draws the seal.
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
}

/** Creates the fonts and form XObjects that all pages share. `resources` writes them to the document once. */
function createSharedResources(context: PDFContext) {
  const fonts = new Map<Typeface, EmbeddedFont>();
  const drawings = new Map<string | object, { readonly name: string; readonly drawn: Pen }>();
  const shared: SharedPdfResources = {
    font: (face) => {
      const font = fonts.get(face) ?? createEmbeddedFont(face);
      fonts.set(face, font);
      return font;
    },
    drawing: (key, make) => {
      const existing = drawings.get(key);
      if (existing) return existing.name;
      const name = `shared${drawings.size + 1}`;
      drawings.set(key, { name, drawn: make() });
      return name;
    },
  };

  return {
    shared,

    resources: (images: Readonly<Record<string, PDFRef>>): PDFRef => {
      const embedded = [...fonts.values()].flatMap((font) => {
        const reference = font.embed(context);
        return reference ? [[font.resourceName, reference] as const] : [];
      });
      const Font = context.obj(Object.fromEntries(embedded));
      const ExtGState = context.obj({ inked: { Type: "ExtGState", ca: 0.8, CA: 0.8 } });
      const formResources = context.register(context.obj({ Font, ExtGState, XObject: images }));
      const drawn = Array.from(
        drawings.values(),
        (drawing) => [drawing.name, registerFormXObject(context, drawing.drawn, formResources)] as const,
      );
      const XObject = { ...Object.fromEntries(drawn), ...images };
      return context.register(context.obj({ Font, ExtGState, XObject }));
    },
  };
}

const registerFormXObject = (context: PDFContext, { content }: Pen, Resources: PDFRef): PDFRef =>
  context.register(
    createCompressedStream(context, content(), {
      Type: "XObject",
      Subtype: "Form",
      // Large enough for both portrait and landscape.
      BBox: [0, -a4Portrait.height, a4Portrait.height, a4Portrait.height],
      Resources,
    }),
  );
