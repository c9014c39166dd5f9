import { fontCoverage } from "../../../../schemas/values/font-coverage.ts";
import {
  type FontStyle,
  loadTypeface,
  parseTypeface,
  type Typeface,
} from "../drawing/type-face.ts";
import { readFontFile } from "./font-files.ts";
import { createShaper, type PlacedGlyph, type Shaper } from "./harfbuzz.ts";
import { placeMarks } from "./place-marks.ts";

/** Text in one font. Without `glyphs`, it is in the bundled font and has one glyph per character. */
export type FontRun = {
  readonly text: string;
  readonly face: Typeface;
  readonly glyphs?: readonly PlacedGlyph[];
};

/** The fallback families besides Tinos, and whether each has a bold weight. None has an italic. */
const families = [
  { script: "khmer", name: "NotoSerifKhmer", hasBold: true },
  { script: "cham", name: "NotoSansCham", hasBold: true },
  { script: "taiViet", name: "NotoSansTaiViet", hasBold: false },
  { script: "lao", name: "NotoSansLao", hasBold: true },
  { script: "thai", name: "NotoSansThai", hasBold: true },
  { script: "han", name: "NotoSerifSC", hasBold: false },
  { script: "symbols", name: "NotoSansSymbols2", hasBold: false },
  { script: "signs", name: "NotoSerifSigns", hasBold: false },
] as const;

const unshapedScripts: ReadonlySet<string> = new Set(["han", "symbols", "signs"]);

/** One group per family, then Tinos, then any other character. */
const runPattern = new RegExp(
  [
    ...families.map(({ script }) => `([${fontCoverage[script]}]+)`),
    `([${fontCoverage.latin}]+)`,
    ".",
  ].join("|"),
  "gsu",
);

/** Splits NFC text into runs of one font, and shapes those that the bundled font cannot print. */
export const shapeText = (text: string, style: FontStyle): FontRun[] => {
  const bundled = loadTypeface(style);
  if (bundled.printsPlainly(text)) return [{ text, face: bundled }];
  return Array.from(text.matchAll(runPattern), ([part, ...groups]): FontRun => {
    const group = groups.findIndex(Boolean);
    if (group === -1 || bundled.printsPlainly(part)) return { text: part, face: bundled };
    const family = families[group];
    if (!family) return shapeRun(part, loadFallback(`TinosFull-${style}`));
    const weight = family.hasBold && style.startsWith("bold") ? "bold" : "regular";
    const fallback = loadFallback(`${family.name}-${weight}`);
    return unshapedScripts.has(family.script) ? mapRun(part, fallback) : shapeRun(part, fallback);
  });
};

/** Returns the width of NFC text in points. */
export const measureText = (text: string, style: FontStyle, size: number): number =>
  shapeText(text, style).reduce(
    (total, { text: part, face, glyphs }) =>
      total +
      (glyphs
        ? (glyphs.reduce((sum, { advance }) => sum + advance, 0) / 1000) * size
        : face.width(part, size)),
    0,
  );

const stackingScript = /[\p{sc=Khmer}\p{sc=Cham}\p{sc=Tai_Viet}\p{sc=Lao}\p{sc=Thai}]/u;

/** Returns the size that a line must allow for. Some scripts stack signs above and below a letter. */
export const lineSizeFor = (text: string, size: number): number =>
  stackingScript.test(text) ? size * 1.4 : size;

/** Splits text into the smallest parts that can be drawn apart: letters with their marks. */
export const splitGraphemes = (text: string): string[] =>
  text.match(/\P{M}(?:\u17d2\p{L}|[\p{M}\u0e33\u0eb3])*|\p{M}+/gu) ?? [];

type Fallback = { readonly face: Typeface; shape?: Shaper };

const fallbacks = new Map<string, Fallback>();

const loadFallback = (name: string): Fallback => {
  const fallback = fallbacks.get(name) ?? {
    face: parseTypeface(name, readFontFile(`${name}.ttf`)),
  };
  fallbacks.set(name, fallback);
  return fallback;
};

/** Skipping the shaper saves loading it, and a second copy of the 10 MB Chinese font. */
const mapRun = (text: string, { face }: Fallback): FontRun => ({
  text,
  face,
  glyphs: Array.from(text, (character) => {
    const glyph = face.glyphFor(character);
    return { glyph, advance: glyph.width, dx: 0, dy: 0 };
  }),
});

const shapeRun = (text: string, fallback: Fallback): FontRun => {
  const { face } = fallback;
  fallback.shape ??= createShaper(face.bytes);
  const shaped = fallback.shape(text);
  const glyphs = shaped.map(({ id, cluster, ...position }, index) => {
    let next = index + 1;
    while (shaped[next]?.cluster === cluster) next++;
    const source = text.slice(cluster, shaped[next]?.cluster);
    return { glyph: face.glyphById(id, source), ...position };
  });
  return { text, face, glyphs: face.tables.has("GPOS") ? glyphs : placeMarks(glyphs, face) };
};
