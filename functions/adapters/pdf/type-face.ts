import { brotliDecompressSync } from "node:zlib";
import { tinosBoldItalic } from "./fonts/tinos-bold-italic.ts";
import { tinosBold } from "./fonts/tinos-bold.ts";
import { tinosItalic } from "./fonts/tinos-italic.ts";
import { tinosRegular } from "./fonts/tinos-regular.ts";

/** The four cuts of the paper's serif. */
export type FaceStyle = "regular" | "bold" | "italic" | "boldItalic";

const packed: Readonly<Record<FaceStyle, string>> = {
  regular: tinosRegular,
  bold: tinosBold,
  italic: tinosItalic,
  boldItalic: tinosBoldItalic,
};

const parsed = new Map<FaceStyle, TypeFace>();

/** One cut, unpacked and parsed once in the life of the process because that costs more than drawing a page. */
export const typeFace = (style: FaceStyle): TypeFace => {
  const face = parsed.get(style) ?? parse(style);
  parsed.set(style, face);
  return face;
};

/** A parsed cut: its tables and measures, the glyph of each letter, and how wide a text runs at a size. */
type TypeFace = ReturnType<typeof parse>;

/** A letter's shape: its number in the file, the number as text shows it, its width, and its letter. */
export type Glyph = {
  readonly id: number;
  readonly code: string;
  readonly width: number;
  readonly letter: number;
};

const parse = (style: FaceStyle) => {
  const bytes = new Uint8Array(brotliDecompressSync(Buffer.from(packed[style], "base64")));
  const tables = fontTables(bytes);
  const [head, lines] = [tableOf(tables, "head"), tableOf(tables, "hhea")];
  const thousandths = (units: number) => (units * 1000) / head.getUint16(18);
  const glyphFor = glyphsOf(tables, thousandths);

  return {
    bytes,
    tables,
    /** Lengths in thousandths of the size, as PDF counts. */
    measures: {
      ascent: thousandths(lines.getInt16(4)),
      descent: thousandths(lines.getInt16(6)),
      capHeight: thousandths(tableOf(tables, "OS/2").getInt16(88)),
      box: [36, 38, 40, 42].map((side) => thousandths(head.getInt16(side))),
      italicAngle: tableOf(tables, "post").getInt32(4) / 65_536,
    },
    glyphFor,
    width: (text: string, size: number) => {
      let total = 0;
      for (const character of text) total += glyphFor(character).width;
      return (total / 1000) * size;
    },
  };
};

/** Stands for what the face lacks: □. */
const substitute = 0x25a1;

/** The paper's text is in composed form and unkerned, so one character is one glyph. */
const glyphsOf = (tables: FontTables, thousandths: (units: number) => number) => {
  const numbers = glyphNumbers(tableOf(tables, "cmap"));
  const widths = tableOf(tables, "hmtx");
  const measured = tableOf(tables, "hhea").getUint16(34);
  const known = new Map<string, Glyph>();
  return (character: string): Glyph => {
    const before = known.get(character);
    if (before) return before;
    const wanted = character.codePointAt(0) ?? substitute;
    const letter = numbers.has(wanted) ? wanted : substitute;
    const id = numbers.get(letter) ?? 0;
    const width = thousandths(widths.getUint16(4 * Math.min(id, measured - 1)));
    const glyph = { id, code: id.toString(16).padStart(4, "0"), width, letter };
    // What the face has is limited, what somebody may type is not.
    if (letter === wanted) known.set(character, glyph);
    return glyph;
  };
};

/** Which glyph shows a letter: the first map of the file, in segments (format 4), which all four cuts have. */
const glyphNumbers = (map: DataView): ReadonlyMap<number, number> => {
  const numbers = new Map<number, number>();
  const at = map.getUint32(8);
  const all = map.getUint16(at + 6);
  for (let segment = at + 14; segment < at + 14 + all; segment += 2) {
    const [end, first] = [map.getUint16(segment), map.getUint16(segment + all + 2)];
    const shift = map.getUint16(segment + 2 * all + 2);
    const place = segment + 3 * all + 2;
    const offset = map.getUint16(place);
    for (let letter = first; letter <= end && letter < 0xffff; letter++) {
      const listed = offset === 0 ? letter : map.getUint16(place + offset + 2 * (letter - first));
      if (listed !== 0) numbers.set(letter, (listed + shift) & 0xffff);
    }
  }
  return numbers;
};

/** The tables of a TrueType file by their tags, as views of its bytes. */
export type FontTables = ReadonlyMap<string, DataView>;

/** Finds the tables of a TrueType file. */
const fontTables = (file: Uint8Array): FontTables => {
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

/** One table, which every font has. */
export const tableOf = (tables: FontTables, tag: string): DataView => {
  const table = tables.get(tag);
  if (!table) throw new TypeError(`the font has no table ${tag}`);
  return table;
};

/** A TrueType file of some tables, with the sums that the format asks for. */
export const fontFile = (tables: Readonly<Record<string, Uint8Array>>): Uint8Array => {
  const entries = Object.entries(tables).sort(([one], [two]) => (one < two ? -1 : 1));
  const power = Math.floor(Math.log2(entries.length));
  const lengths = entries.map(([, bytes]) => padded(bytes.length));
  const file = new Uint8Array(
    12 + 16 * entries.length + lengths.reduce((total, length) => total + length, 0),
  );
  const view = new DataView(file.buffer);
  view.setUint32(0, 0x0001_0000);
  view.setUint16(4, entries.length);
  view.setUint16(6, 16 * 2 ** power);
  view.setUint16(8, power);
  view.setUint16(10, 16 * (entries.length - 2 ** power));

  let at = 12 + 16 * entries.length;
  let head = 0;
  entries.forEach(([tag, bytes], index) => {
    const record = 12 + 16 * index;
    file.set(Buffer.from(tag, "latin1"), record);
    file.set(bytes, at);
    if (tag === "head") {
      head = at;
      view.setUint32(head + 8, 0);
    }
    view.setUint32(record + 4, sumOf(view, at, padded(bytes.length)));
    view.setUint32(record + 8, at);
    view.setUint32(record + 12, bytes.length);
    at += padded(bytes.length);
  });
  view.setUint32(head + 8, (0xb1b0_afba - sumOf(view, 0, file.length)) >>> 0);
  return file;
};

const padded = (length: number) => (length + 3) & ~3;

const sumOf = (view: DataView, from: number, length: number) => {
  let sum = 0;
  for (let at = from; at < from + length; at += 4) sum = (sum + view.getUint32(at)) >>> 0;
  return sum;
};
