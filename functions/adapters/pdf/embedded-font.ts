import { deflate } from "pako";
import { type PDFContext, PDFName, type PDFRawStream, type PDFRef, PDFString } from "pdf-lib";
import {
  type FaceStyle,
  fontFile,
  type FontTables,
  type Glyph,
  tableOf,
  typeFace,
} from "./type-face.ts";

/** One cut in one document: it turns text into codes and remembers which letters the file must carry. */
export type EmbeddedFont = ReturnType<typeof embeddedFont>;

/** A cut that has not shown anything yet. */
export const embeddedFont = (style: FaceStyle) => {
  const face = typeFace(style);
  const used = new Map<number, Glyph>();
  /** Lists say the same words again and again. */
  const known = new Map<string, string>();

  return {
    /** The text as hexadecimal digits, four for each letter. */
    codes: (text: string): string => {
      const before = known.get(text);
      if (before !== undefined) return before;
      let codes = "";
      for (const character of text) {
        const glyph = face.glyphFor(character);
        codes += glyph.code;
        // Two letters may share a glyph, as the spaces do: the plainer one is what is copied as text.
        const shared = used.get(glyph.id);
        if (!shared || glyph.letter < shared.letter) used.set(glyph.id, glyph);
      }
      known.set(text, codes);
      return codes;
    },

    /** Writes the font with the letters used so far; undefined where nothing was shown. */
    embed: (context: PDFContext): PDFRef | undefined => {
      if (used.size === 0) return undefined;
      const name = `SUYTON+Tinos-${style}`;
      const glyphs = [...used.values()].sort((one, two) => one.id - two.id);
      const file = fontSubset(face.tables, used.keys());
      const { ascent, descent, capHeight, box, italicAngle } = face.measures;
      const descriptor = context.obj({
        Type: "FontDescriptor",
        FontName: name,
        Flags: italicAngle === 0 ? serif | symbolic : serif | symbolic | italic,
        FontBBox: box.map(Math.round),
        ItalicAngle: italicAngle,
        Ascent: Math.round(ascent),
        Descent: Math.round(descent),
        CapHeight: Math.round(capHeight),
        StemV: style.startsWith("bold") ? 140 : 80,
        FontFile2: context.register(packed(context, file, { Length1: file.length })),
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
        W: widthsOf(glyphs),
      });
      return context.register(
        context.obj({
          Type: "Font",
          Subtype: "Type0",
          BaseFont: name,
          Encoding: PDFName.of("Identity-H"),
          DescendantFonts: [context.register(descendant)],
          ToUnicode: context.register(packed(context, lettersOf(glyphs))),
        }),
      );
    },
  };
};

const [serif, symbolic, italic] = [2, 4, 64] as const;

/** `first [width width …]` for each stretch of neighbouring numbers. */
const widthsOf = (glyphs: readonly Glyph[]): (number | number[])[] => {
  const widths: (number | number[])[] = [];
  let stretch: number[] = [];
  glyphs.forEach(({ id, width }, index) => {
    if (glyphs[index - 1]?.id !== id - 1) {
      stretch = [];
      widths.push(id, stretch);
    }
    stretch.push(Math.round(width * 100) / 100);
  });
  return widths;
};

/** Which letter each code is, so that text can be copied and read aloud. */
const lettersOf = (glyphs: readonly Glyph[]): string => {
  const lines = glyphs.map(({ code, letter }) => {
    const text = Buffer.from(String.fromCodePoint(letter), "utf16le").swap16().toString("hex");
    return `<${code}> <${text}>`;
  });
  // The format takes a hundred in a row.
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
 * A compressed stream, as small as it gets: the same bytes on every machine, which Node's own zlib
 * does not promise.
 */
export const packed = (
  context: PDFContext,
  content: string | Uint8Array,
  entries: Parameters<PDFContext["flateStream"]>[1] = {},
): PDFRawStream => {
  const bytes = typeof content === "string" ? Buffer.from(content, "latin1") : content;
  return context.stream(deflate(bytes, { level: 9 }), { ...entries, Filter: "FlateDecode" });
};

/**
 * The font file with only some glyphs' outlines. Every glyph keeps its number, so a letter has the same
 * code in every document and nothing needs renumbering; the gaps compress to almost nothing.
 */
const fontSubset = (tables: FontTables, wanted: Iterable<number>): Uint8Array => {
  const outlines = outlinesOf(tables);
  const kept = withParts(wanted, outlines);
  const count = Math.max(...kept) + 1;

  const places = new DataView(new ArrayBuffer(4 * (count + 1)));
  const parts: Uint8Array[] = [];
  let at = 0;
  for (let glyph = 0; glyph < count; glyph++) {
    places.setUint32(4 * glyph, at);
    if (!kept.has(glyph)) continue;
    const { buffer, byteOffset, byteLength } = outlines(glyph);
    parts.push(new Uint8Array(buffer, byteOffset, byteLength));
    at += byteLength;
  }
  places.setUint32(4 * count, at);

  const widths = new DataView(new ArrayBuffer(4 * count));
  const measured = tableOf(tables, "hhea").getUint16(34);
  const all = tableOf(tables, "hmtx");
  for (const glyph of kept) {
    const own = Math.min(glyph, measured - 1);
    const bearing = glyph < measured ? 4 * glyph + 2 : 4 * measured + 2 * (glyph - measured);
    widths.setUint16(4 * glyph, all.getUint16(4 * own));
    widths.setInt16(4 * glyph + 2, all.getInt16(bearing));
  }

  const longPlaces = 1;
  return fontFile({
    glyf: Buffer.concat(parts),
    head: changed(tableOf(tables, "head"), (head) => {
      head.setInt16(50, longPlaces);
    }),
    hhea: changed(tableOf(tables, "hhea"), (hhea) => {
      hhea.setUint16(34, count);
    }),
    hmtx: new Uint8Array(widths.buffer),
    loca: new Uint8Array(places.buffer),
    maxp: changed(tableOf(tables, "maxp"), (maxp) => {
      maxp.setUint16(4, count);
    }),
  });
};

const outlinesOf = (tables: FontTables) => {
  const [glyf, loca] = [tableOf(tables, "glyf"), tableOf(tables, "loca")];
  const long = tableOf(tables, "head").getInt16(50) === 1;
  const place = (glyph: number) =>
    long ? loca.getUint32(4 * glyph) : 2 * loca.getUint16(2 * glyph);
  return (glyph: number) =>
    new DataView(glyf.buffer, glyf.byteOffset + place(glyph), place(glyph + 1) - place(glyph));
};

/** Glyph 0, which every font needs, the wanted ones, and those that they are composed of. */
const withParts = (
  wanted: Iterable<number>,
  outlines: (glyph: number) => DataView,
): Set<number> => {
  const kept = new Set([0, ...wanted]);
  // A set is walked to its end even while it grows.
  for (const glyph of kept) for (const part of partsOf(outlines(glyph))) kept.add(part);
  return kept;
};

const flags = { words: 0x1, scale: 0x8, more: 0x20, twoScales: 0x40, matrix: 0x80 } as const;

const partsOf = (outline: DataView): number[] => {
  if (outline.byteLength === 0 || outline.getInt16(0) >= 0) return [];
  const parts: number[] = [];
  let at = 10;
  let flag: number = flags.more;
  while (flag & flags.more) {
    flag = outline.getUint16(at);
    parts.push(outline.getUint16(at + 2));
    at += 4 + (flag & flags.words ? 4 : 2);
    if (flag & flags.scale) at += 2;
    else if (flag & flags.twoScales) at += 4;
    else if (flag & flags.matrix) at += 8;
  }
  return parts;
};

const changed = (table: DataView, change: (copy: DataView) => void): Uint8Array => {
  const copy = new Uint8Array(table.byteLength);
  copy.set(new Uint8Array(table.buffer, table.byteOffset, table.byteLength));
  change(new DataView(copy.buffer));
  return copy;
};
