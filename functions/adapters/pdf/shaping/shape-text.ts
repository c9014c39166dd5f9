import { fontCoverage } from "#schemas/values/font-coverage.ts";
import { type FontStyle, loadTypeface, type PlacedGlyph, type Typeface } from "../drawing/type-face.ts";
import { placeMarks } from "./place-marks.ts";

/** Text in one font. Without `glyphs`, it has one glyph per character. */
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
  [...families.map(({ script }) => `([${fontCoverage[script]}]+)`), `([${fontCoverage.latin}]+)`, "."].join("|"),
  "gsu",
);

/** Splits NFC text into runs of one font, and shapes those that need it. */
export function shapeText(text: string, style: FontStyle): FontRun[] {
  const tinos = loadTypeface(style);
  if (tinos.printsPlainly(text)) return [{ text, face: tinos }];
  return Array.from(text.matchAll(runPattern), ([part, ...groups]): FontRun => {
    const group = groups.findIndex(Boolean);
    if (group === -1 || tinos.printsPlainly(part)) return { text: part, face: tinos };
    const family = families[group];
    if (!family) {
      const glyphs = tinos.shape(part);
      return {
        text: part,
        face: tinos,
        glyphs: style === "regular" ? placeMarks(glyphs, tinos) : glyphs,
      };
    }
    const weight = family.hasBold && style.startsWith("bold") ? "bold" : "regular";
    const face = loadTypeface(weight, family.name);
    return {
      text: part,
      face,
      ...(!unshapedScripts.has(family.script) && { glyphs: face.shape(part) }),
    };
  });
}

/** Returns the width of NFC text in points. */
export const measureText = (text: string, style: FontStyle, size: number): number =>
  shapeText(text, style).reduce(
    (total, { text: part, face, glyphs }) =>
      total + (glyphs ? (glyphs.reduce((sum, { advance }) => sum + advance, 0) / 1000) * size : face.width(part, size)),
    0,
  );

const stackingScript = /[\p{sc=Khmer}\p{sc=Cham}\p{sc=Tai_Viet}\p{sc=Lao}\p{sc=Thai}]/u;

/** Returns the size that a line must allow for. Some scripts stack signs above and below a letter. */
export const lineSizeFor = (text: string, size: number): number => (stackingScript.test(text) ? size * 1.4 : size);

/** Splits text into the smallest parts that can be drawn apart: letters with their marks. */
export const splitGraphemes = (text: string): string[] =>
  text.match(/\P{M}(?:\u17d2\p{L}|[\p{M}\u0e33\u0eb3])*|\p{M}+/gu) ?? [];
