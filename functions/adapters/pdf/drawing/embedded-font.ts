import { deflate } from "pako";
import { type PDFContext, PDFName, type PDFRawStream, type PDFRef, PDFString } from "pdf-lib";
import {
  buildFontFile,
  createOutlineReader,
  type FontTables,
  type Glyph,
  getFontTable,
  type Typeface,
} from "./type-face.ts";

/**
 * One font within one PDF. Encodes text as glyph codes and tracks which glyphs must be
 * embedded.
 */
export type EmbeddedFont = ReturnType<typeof createEmbeddedFont>;

/** Creates an embedded font with no glyphs used yet. */
export const createEmbeddedFont = (face: Typeface) => {
  const used = new Map<number, Glyph>();
  /** Cache of encoded strings, since lists repeat the same words. */
  const encodedCache = new Map<string, string>();

  const encodeGlyph = (glyph: Glyph): string => {
    // Characters such as spaces may share a glyph. Map it to the lowest code point for copied text.
    const shared = used.get(glyph.id);
    if (!shared || glyph.text < shared.text) used.set(glyph.id, glyph);
    return glyph.code;
  };

  return {
    /** The font's name in content streams. That of a bundled font is its style. */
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
      const name = `SUYTON+${face.name}`;
      const glyphs = [...used.values()].sort((a, b) => a.id - b.id);
      const file = buildFontSubset(face.tables, used.keys());
      const { ascent, descent, capHeight, box, italicAngle } = face.metrics;
      const descriptor = context.obj({
        Type: "FontDescriptor",
        FontName: name,
        Flags: italicAngle === 0 ? serif | symbolic : serif | symbolic | italic,
        FontBBox: box.map(Math.round),
        ItalicAngle: italicAngle,
        Ascent: Math.round(ascent),
        Descent: Math.round(descent),
        CapHeight: Math.round(capHeight),
        StemV: face.name.includes("-bold") ? 140 : 80,
        FontFile2: context.register(
          createCompressedStream(context, file, { Length1: file.length }),
        ),
      });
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
        FontDescriptor: context.register(descriptor),
        W: buildWidthsArray(glyphs),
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
    },
  };
};

const [serif, symbolic, italic] = [2, 4, 64] as const;

/** Builds the `W` array: `first [width width …]` for each run of consecutive glyph ids. */
const buildWidthsArray = (glyphs: readonly Glyph[]): (number | number[])[] => {
  const widths: (number | number[])[] = [];
  let run: number[] = [];
  glyphs.forEach(({ id, width }, index) => {
    if (glyphs[index - 1]?.id !== id - 1) {
      run = [];
      widths.push(id, run);
    }
    run.push(Math.round(width * 100) / 100);
  });
  return widths;
};

/** Encodes text as big-endian UTF-16 in hexadecimal. */
export const toUtf16Hex = (text: string): string =>
  Buffer.from(text, "utf16le").swap16().toString("hex");

/** Builds the ToUnicode CMap, so that text can be copied and read aloud. */
const buildToUnicodeMap = (glyphs: readonly Glyph[]): string => {
  const lines = glyphs.map(({ code, text }) => `<${code}> <${toUtf16Hex(text)}>`);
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
};

/**
 * Creates a PDF stream at maximum compression. Does not use Node's zlib, which does not guarantee
 * the same bytes on every machine.
 */
export const createCompressedStream = (
  context: PDFContext,
  content: string | Uint8Array,
  entries: Parameters<PDFContext["flateStream"]>[1] = {},
): PDFRawStream => {
  const bytes = typeof content === "string" ? Buffer.from(content, "latin1") : content;
  return context.stream(deflate(bytes, { level: 9 }), { ...entries, Filter: "FlateDecode" });
};

/**
 * Builds a font file with the outlines of only the given glyphs. Glyph ids are preserved, so
 * nothing needs renumbering; the gaps compress to almost nothing.
 */
const buildFontSubset = (tables: FontTables, glyphIds: Iterable<number>): Uint8Array => {
  const outlines = createOutlineReader(tables);
  const included = withComponents(glyphIds, outlines);
  const count = Math.max(...included) + 1;

  const offsets = new DataView(new ArrayBuffer(4 * (count + 1)));
  const parts: Uint8Array[] = [];
  let offset = 0;
  for (let glyph = 0; glyph < count; glyph++) {
    offsets.setUint32(4 * glyph, offset);
    if (!included.has(glyph)) continue;
    const { buffer, byteOffset, byteLength } = outlines(glyph);
    parts.push(new Uint8Array(buffer, byteOffset, byteLength));
    offset += byteLength;
  }
  offsets.setUint32(4 * count, offset);

  const widths = new DataView(new ArrayBuffer(4 * count));
  const metricsCount = getFontTable(tables, "hhea").getUint16(34);
  const metrics = getFontTable(tables, "hmtx");
  for (const glyph of included) {
    const metricsIndex = Math.min(glyph, metricsCount - 1);
    const bearing =
      glyph < metricsCount ? 4 * glyph + 2 : 4 * metricsCount + 2 * (glyph - metricsCount);
    widths.setUint16(4 * glyph, metrics.getUint16(4 * metricsIndex));
    widths.setInt16(4 * glyph + 2, metrics.getInt16(bearing));
  }

  const longOffsetFormat = 1;
  return buildFontFile({
    glyf: Buffer.concat(parts),
    head: copyAndPatch(getFontTable(tables, "head"), (head) => {
      head.setInt16(50, longOffsetFormat);
    }),
    hhea: copyAndPatch(getFontTable(tables, "hhea"), (hhea) => {
      hhea.setUint16(34, count);
    }),
    hmtx: new Uint8Array(widths.buffer),
    loca: new Uint8Array(offsets.buffer),
    maxp: copyAndPatch(getFontTable(tables, "maxp"), (maxp) => {
      maxp.setUint16(4, count);
    }),
  });
};

/** Returns the given glyphs, their components, and glyph 0, which every font needs. */
const withComponents = (
  glyphIds: Iterable<number>,
  outlines: (glyph: number) => DataView,
): Set<number> => {
  const included = new Set([0, ...glyphIds]);
  // Iterating a Set also visits the entries added during the loop.
  for (const glyph of included)
    for (const part of getComponentGlyphs(outlines(glyph))) included.add(part);
  return included;
};

const flags = { words: 0x1, scale: 0x8, more: 0x20, twoScales: 0x40, matrix: 0x80 } as const;

const getComponentGlyphs = (outline: DataView): number[] => {
  if (outline.byteLength === 0 || outline.getInt16(0) >= 0) return [];
  const parts: number[] = [];
  let offset = 10;
  let flag: number = flags.more;
  while (flag & flags.more) {
    flag = outline.getUint16(offset);
    parts.push(outline.getUint16(offset + 2));
    offset += 4 + (flag & flags.words ? 4 : 2);
    if (flag & flags.scale) offset += 2;
    else if (flag & flags.twoScales) offset += 4;
    else if (flag & flags.matrix) offset += 8;
  }
  return parts;
};

const copyAndPatch = (table: DataView, change: (copy: DataView) => void): Uint8Array => {
  const copy = new Uint8Array(table.byteLength);
  copy.set(new Uint8Array(table.buffer, table.byteOffset, table.byteLength));
  change(new DataView(copy.buffer));
  return copy;
};
