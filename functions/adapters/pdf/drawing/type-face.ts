import { brotliDecompressSync } from "node:zlib";
import { tinosBoldItalic } from "../fonts/tinos-bold-italic.ts";
import { tinosBold } from "../fonts/tinos-bold.ts";
import { tinosItalic } from "../fonts/tinos-italic.ts";
import { tinosRegular } from "../fonts/tinos-regular.ts";

export type FontStyle = "regular" | "bold" | "italic" | "boldItalic";

const compressedFonts: Readonly<Record<FontStyle, string>> = {
  regular: tinosRegular,
  bold: tinosBold,
  italic: tinosItalic,
  boldItalic: tinosBoldItalic,
};

const fontCache = new Map<FontStyle, Typeface>();

/**
 * Returns the bundled font for a style. It is cached per process, because parsing costs more than
 * drawing a page.
 */
export const loadTypeface = (style: FontStyle): Typeface => {
  const face =
    fontCache.get(style) ??
    parseTypeface(
      `Tinos-${style}`,
      new Uint8Array(brotliDecompressSync(Buffer.from(compressedFonts[style], "base64"))),
    );
  fontCache.set(style, face);
  return face;
};

/** A parsed font: its tables and metrics, glyph lookup and text measurement. */
export type Typeface = ReturnType<typeof parseTypeface>;

/** A glyph: its id in the font file, the id in hexadecimal, its width and the text it stands for. */
export type Glyph = {
  readonly id: number;
  readonly code: string;
  readonly width: number;
  readonly text: string;
};

/** Parses a TrueType file. `name` becomes the font's name in the PDF. */
export const parseTypeface = (name: string, bytes: Uint8Array) => {
  const tables = parseFontTables(bytes);
  const [head, lines] = [getFontTable(tables, "head"), getFontTable(tables, "hhea")];
  const thousandths = (units: number) => (units * 1000) / head.getUint16(18);
  const { glyphFor, glyphById, printsPlainly } = createGlyphLookup(tables, thousandths);

  return {
    name,
    bytes,
    tables,
    /** Font metrics in thousandths of the font size, as PDF expects. */
    metrics: {
      ascent: thousandths(lines.getInt16(4)),
      descent: thousandths(lines.getInt16(6)),
      capHeight: thousandths(getFontTable(tables, "OS/2").getInt16(88)),
      box: [36, 38, 40, 42].map((side) => thousandths(head.getInt16(side))),
      italicAngle: getFontTable(tables, "post").getInt32(4) / 65_536,
    },
    glyphFor,
    glyphById,
    printsPlainly,
    outlineBox: (id: number) => {
      const outline = createOutlineReader(tables)(id);
      const side = (at: number) => (outline.byteLength > 0 ? thousandths(outline.getInt16(at)) : 0);
      return { left: side(2), bottom: side(4), right: side(6), top: side(8) };
    },
    width: (text: string, size: number) => {
      let total = 0;
      for (const character of text) total += glyphFor(character).width;
      return (total / 1000) * size;
    },
  };
};

/** The replacement for characters that the font lacks: □. */
const replacementCodePoint = 0x25a1;

const createGlyphLookup = (tables: FontTables, thousandths: (units: number) => number) => {
  const glyphIds = parseCmap(getFontTable(tables, "cmap"));
  const widths = getFontTable(tables, "hmtx");
  const metricsCount = getFontTable(tables, "hhea").getUint16(34);
  const cache = new Map<string, Glyph>();
  let characters: ReadonlyMap<number, string> | undefined;

  const buildGlyph = (id: number, text: string): Glyph => ({
    id,
    code: id.toString(16).padStart(4, "0"),
    width: thousandths(widths.getUint16(4 * Math.min(id, metricsCount - 1))),
    text,
  });

  return {
    glyphFor: (character: string): Glyph => {
      const cached = cache.get(character);
      if (cached) return cached;
      const id = glyphIds.get(character.codePointAt(0) ?? 0);
      // Not cached, so that user input cannot grow the cache without bound.
      if (id === undefined) return buildGlyph(glyphIds.get(replacementCodePoint) ?? 0, "□");
      const glyph = buildGlyph(id, character);
      cache.set(character, glyph);
      return glyph;
    },

    /** Returns a glyph that shaping chose. A ligature or variant stands for its `source` text. */
    glyphById: (id: number, source: string): Glyph => {
      characters ??= new Map(
        [...glyphIds].toReversed().map(([code, glyph]) => [glyph, String.fromCodePoint(code)]),
      );
      return buildGlyph(id, characters.get(id) ?? source);
    },

    /** Checks that each character has a glyph and that none is a mark, which needs positioning. */
    printsPlainly: (text: string): boolean => {
      for (let index = 0; index < text.length; index++) {
        const code = text.codePointAt(index) ?? 0;
        if (!glyphIds.has(code) || (code >= 0x300 && code < 0x370)) return false;
      }
      return true;
    },
  };
};

/**
 * Parses the code point to glyph id mapping from the first cmap subtable, which has format 4 in all
 * our fonts.
 */
const parseCmap = (map: DataView): ReadonlyMap<number, number> => {
  const glyphIds = new Map<number, number>();
  const position = map.getUint32(8);
  const arrayBytes = map.getUint16(position + 6);
  for (let segment = position + 14; segment < position + 14 + arrayBytes; segment += 2) {
    const [end, first] = [map.getUint16(segment), map.getUint16(segment + arrayBytes + 2)];
    const shift = map.getUint16(segment + 2 * arrayBytes + 2);
    const rangeOffsetPosition = segment + 3 * arrayBytes + 2;
    const offset = map.getUint16(rangeOffsetPosition);
    for (let codePoint = first; codePoint <= end && codePoint < 0xffff; codePoint++) {
      const listed =
        offset === 0
          ? codePoint
          : map.getUint16(rangeOffsetPosition + offset + 2 * (codePoint - first));
      if (listed !== 0) glyphIds.set(codePoint, (listed + shift) & 0xffff);
    }
  }
  return glyphIds;
};

/** The tables of a TrueType file, keyed by tag, as views of its bytes. */
export type FontTables = ReadonlyMap<string, DataView>;

/** Parses the table directory of a TrueType file. */
const parseFontTables = (file: Uint8Array): FontTables => {
  const view = new DataView(file.buffer, file.byteOffset, file.byteLength);
  const tables = new Map<string, DataView>();
  for (let index = 0; index < view.getUint16(4); index++) {
    const record = 12 + 16 * index;
    const tag = Buffer.from(file.subarray(record, record + 4)).toString("latin1");
    const start = file.byteOffset + view.getUint32(record + 8);
    tables.set(tag, new DataView(file.buffer, start, view.getUint32(record + 12)));
  }
  return tables;
};

/** Returns a required TrueType table. Throws if the font lacks it. */
export const getFontTable = (tables: FontTables, tag: string): DataView => {
  const table = tables.get(tag);
  if (!table) throw new TypeError(`Font has no ${tag} table`);
  return table;
};

/** Creates a function that returns a glyph's entry in the `glyf` table. */
export const createOutlineReader = (tables: FontTables) => {
  const [glyf, loca] = [getFontTable(tables, "glyf"), getFontTable(tables, "loca")];
  const long = getFontTable(tables, "head").getInt16(50) === 1;
  const glyphOffset = (glyph: number) =>
    long ? loca.getUint32(4 * glyph) : 2 * loca.getUint16(2 * glyph);
  return (glyph: number) =>
    new DataView(
      glyf.buffer,
      glyf.byteOffset + glyphOffset(glyph),
      glyphOffset(glyph + 1) - glyphOffset(glyph),
    );
};

/** Assembles a TrueType file from tables, including the required checksums. */
export const buildFontFile = (tables: Readonly<Record<string, Uint8Array>>): Uint8Array => {
  const entries = Object.entries(tables).sort(([a], [b]) => (a < b ? -1 : 1));
  const power = Math.floor(Math.log2(entries.length));
  const lengths = entries.map(([, bytes]) => alignTo4(bytes.length));
  const file = new Uint8Array(
    12 + 16 * entries.length + lengths.reduce((total, length) => total + length, 0),
  );
  const view = new DataView(file.buffer);
  view.setUint32(0, 0x0001_0000);
  view.setUint16(4, entries.length);
  view.setUint16(6, 16 * 2 ** power);
  view.setUint16(8, power);
  view.setUint16(10, 16 * (entries.length - 2 ** power));

  let position = 12 + 16 * entries.length;
  let head = 0;
  entries.forEach(([tag, bytes], index) => {
    const record = 12 + 16 * index;
    file.set(Buffer.from(tag, "latin1"), record);
    file.set(bytes, position);
    if (tag === "head") {
      head = position;
      view.setUint32(head + 8, 0);
    }
    view.setUint32(record + 4, computeChecksum(view, position, alignTo4(bytes.length)));
    view.setUint32(record + 8, position);
    view.setUint32(record + 12, bytes.length);
    position += alignTo4(bytes.length);
  });
  view.setUint32(head + 8, (0xb1b0_afba - computeChecksum(view, 0, file.length)) >>> 0);
  return file;
};

const alignTo4 = (length: number) => (length + 3) & ~3;

const computeChecksum = (view: DataView, from: number, length: number) => {
  let sum = 0;
  for (let position = from; position < from + length; position += 4)
    sum = (sum + view.getUint32(position)) >>> 0;
  return sum;
};
