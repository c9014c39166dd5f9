import { zlibSync } from "fflate";
import { type PDFContext, PDFName, type PDFRawStream, type PDFRef, PDFString } from "pdf-lib";
import type { Glyph, Typeface } from "./type-face.ts";

/** One font within one PDF. Encodes text as glyph codes and tracks which glyphs must be embedded. */
export type EmbeddedFont = ReturnType<typeof createEmbeddedFont>;

/** Creates an embedded font with no glyphs used yet. */
export function createEmbeddedFont(face: Typeface) {
  const subset = face.font.createSubset();
  /** By their ids in the subset, which are consecutive. */
  const used = new Map<number, Glyph>();
  /** Cache of encoded strings, since lists repeat the same words. */
  const encodedCache = new Map<string, string>();

  const encodeGlyph = (glyph: Glyph): string => {
    const id = subset.includeGlyph(glyph.id);
    // Characters such as spaces may share a glyph. Map it to the lowest code point for copied text.
    const shared = used.get(id);
    if (!shared || glyph.text < shared.text) used.set(id, { ...glyph, id });
    return toGlyphCode(id);
  };

  return {
    /** The font's name in content streams. That of Tinos is its style. */
    resourceName: face.name.replace(/^Tinos-/u, ""),
    encodeGlyph,

    /** Encodes text as four hexadecimal digits per glyph. */
    encode: (text: string): string => {
      const cached = encodedCache.get(text);
      if (cached !== undefined) return cached;
      let codes = "";
      for (const character of text) codes += encodeGlyph(face.glyphFor(character));
      encodedCache.set(text, codes);
      return codes;
    },

    /** Embeds a subset with the glyphs used so far. Returns undefined if none were used. */
    embed: (context: PDFContext): PDFRef | undefined => {
      if (used.size === 0) return undefined;
      const glyphs = [...used.values()].sort((a, b) => a.id - b.id);
      return registerFont(context, face, glyphs, subset.encode());
    },
  };
}

/** Writes a composite font (ISO 32000-1, section 9.7) whose character codes are the subset's glyph ids. */
function registerFont(context: PDFContext, face: Typeface, glyphs: readonly Glyph[], file: Uint8Array): PDFRef {
  const name = `SUYTON+${face.name}`;
  const descendant = context.obj({
    Type: "Font",
    Subtype: "CIDFontType2",
    CIDToGIDMap: "Identity",
    BaseFont: name,
    CIDSystemInfo: {
      Registry: PDFString.of("Adobe"),
      Ordering: PDFString.of("Identity"),
      Supplement: 0,
    },
    FontDescriptor: registerFontDescriptor(context, face, name, file),
    W: [glyphs[0]?.id ?? 0, glyphs.map(({ width }) => Math.round(width * 100) / 100)],
  });

  return context.register(
    context.obj({
      Type: "Font",
      Subtype: "Type0",
      BaseFont: name,
      Encoding: PDFName.of("Identity-H"),
      DescendantFonts: [context.register(descendant)],
      ToUnicode: context.register(createCompressedStream(context, buildToUnicodeMap(glyphs))),
    }),
  );
}

/** The bits of a font descriptor's `Flags`. */
const [serif, symbolic, italic] = [2, 4, 64] as const;

function registerFontDescriptor(context: PDFContext, face: Typeface, name: string, file: Uint8Array): PDFRef {
  const { ascent, descent, capHeight, bbox, italicAngle } = face.font;
  const scale = (units: number) => Math.round(face.toThousandths(units));

  return context.register(
    context.obj({
      Type: "FontDescriptor",
      FontName: name,
      Flags: italicAngle === 0 ? serif | symbolic : serif | symbolic | italic,
      FontBBox: [bbox.minX, bbox.minY, bbox.maxX, bbox.maxY].map(scale),
      ItalicAngle: italicAngle,
      Ascent: scale(ascent),
      Descent: scale(descent),
      CapHeight: scale(capHeight),
      StemV: face.name.includes("-bold") ? 140 : 80,
      FontFile2: context.register(createCompressedStream(context, file, { Length1: file.length })),
    }),
  );
}

const toGlyphCode = (id: number): string => id.toString(16).padStart(4, "0");

/** Encodes text as big-endian UTF-16 in hexadecimal. */
export const toUtf16Hex = (text: string): string => Buffer.from(text, "utf16le").swap16().toString("hex");

/** Builds the ToUnicode CMap, so that text can be copied and read aloud. */
function buildToUnicodeMap(glyphs: readonly Glyph[]): string {
  const lines = glyphs.map(({ id, text }) => `<${toGlyphCode(id)}> <${toUtf16Hex(text)}>`);
  // A CMap block holds at most 100 entries.
  const blocks = Array.from({ length: Math.ceil(lines.length / 100) }, (_, index) => {
    const block = lines.slice(100 * index, 100 * (index + 1));
    return `${block.length} beginbfchar\n${block.join("\n")}\nendbfchar`;
  });
  return [
    "/CIDInit /ProcSet findresource begin\n12 dict begin\nbegincmap",
    "/CIDSystemInfo <</Registry (Adobe) /Ordering (UCS) /Supplement 0>> def",
    "/CMapName /Adobe-Identity-UCS def\n/CMapType 2 def",
    "1 begincodespacerange\n<0000> <ffff>\nendcodespacerange",
    ...blocks,
    "endcmap\nCMapName currentdict /CMap defineresource pop\nend\nend",
  ].join("\n");
}

/**
 * Creates a PDF stream at maximum compression. Does not use Node's zlib, which does not guarantee the same bytes on
 * every machine.
 */
export function createCompressedStream(
  context: PDFContext,
  content: string | Uint8Array,
  entries: Parameters<PDFContext["flateStream"]>[1] = {},
): PDFRawStream {
  const bytes = typeof content === "string" ? Buffer.from(content, "latin1") : content;
  return context.stream(zlibSync(bytes, { level: 9 }), { ...entries, Filter: "FlateDecode" });
}
