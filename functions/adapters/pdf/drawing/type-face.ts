import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { create, type Font } from "@cantoo/fontkit";
import { readSetting } from "#functions/platform/setting.ts";

export type FontStyle = "regular" | "bold" | "italic" | "boldItalic";

/** A glyph and the text that it stands for. Lengths are in thousandths of the font size, as in PDF. */
export type Glyph = { readonly id: number; readonly width: number; readonly text: string };

export type PlacedGlyph = {
  readonly glyph: Glyph;
  readonly advance: number;
  readonly dx: number;
  readonly dy: number;
};

export type Typeface = {
  readonly name: string;
  readonly font: Font;
  readonly toThousandths: (fontUnits: number) => number;
  /** A character that the font lacks becomes □. */
  readonly glyphFor: (character: string) => Glyph;
  /** Whether each character has a glyph and none is a mark, which needs positioning. */
  readonly printsPlainly: (text: string) => boolean;
  /** In points, with one glyph per character. */
  readonly width: (text: string, size: number) => number;
  /** Chooses, orders and positions the glyphs of a text in one script. */
  readonly shape: (text: string) => readonly PlacedGlyph[];
};

const typefaces = new Map<string, Typeface>();

/** Loads a font once per process, because that costs more than drawing a page. */
export function loadTypeface(style: FontStyle, family = "Tinos"): Typeface {
  const name = `${family}-${style}`;
  const face = typefaces.get(name) ?? readTypeface(name);
  typefaces.set(name, face);
  return face;
}

function readTypeface(name: string): Typeface {
  const bytes = brotliDecompressSync(readFileSync(join(readSetting("FONTS_FOLDER"), `${name}.ttf.br`)));
  const font = parseFont(bytes);
  const toThousandths = (units: number) => (units * 1000) / font.unitsPerEm;
  const known = new Map<string, Glyph>();
  let shaper: Typeface["shape"] | undefined;

  const findGlyph = (character: string): Glyph | undefined => {
    if (!known.has(character)) {
      const found = font.glyphForCodePoint(character.codePointAt(0) ?? 0);
      if (found && found.id !== 0)
        known.set(character, {
          id: found.id,
          width: toThousandths(found.advanceWidth),
          text: character,
        });
    }
    return known.get(character);
  };
  const glyphFor = (character: string): Glyph => {
    const glyph = findGlyph(character) ?? findGlyph("□");
    if (!glyph) throw new RangeError(`${name} lacks a character of its coverage table`);
    return glyph;
  };

  return {
    name,
    font,
    toThousandths,
    glyphFor,
    printsPlainly: (text) => !/\p{M}/u.test(text) && Array.from(text).every(findGlyph),
    width: (text, size) => {
      let total = 0;
      for (const character of text) total += glyphFor(character).width;
      return (total / 1000) * size;
    },
    shape: (text) => (shaper ??= createShaper(parseFont(bytes), toThousandths))(text),
  };
}

/**
 * fontkit remembers the characters for which it first returned a glyph, and shapes by them. So that no PDF depends on
 * those before it, this takes an unused font and first looks up every character.
 */
function createShaper(font: Font, toThousandths: Typeface["toThousandths"]): Typeface["shape"] {
  const characters = new Map(
    font.characterSet
      .map((code) => [font.glyphForCodePoint(code)?.id, String.fromCodePoint(code)] as const)
      .toReversed(),
  );
  return (text) => {
    const { glyphs, positions } = font.layout(text);
    const replaced = findReplacedText(
      text,
      glyphs.map(({ id }) => characters.get(id)),
    );
    return glyphs.map(({ id, advanceWidth }, index) => {
      const { xAdvance = 0, xOffset = 0, yOffset = 0 } = positions?.[index] ?? {};
      return {
        glyph: {
          id,
          width: toThousandths(advanceWidth),
          text: characters.get(id) ?? replaced.shift() ?? text.charAt(0),
        },
        advance: toThousandths(xAdvance),
        dx: toThousandths(xOffset),
        dy: toThousandths(yOffset),
      };
    });
  };
}

/**
 * Lists the stretches of a text that became ligatures or variants, which have no character. They serve readers that
 * ignore a run's exact `ActualText`.
 */
function findReplacedText(text: string, shown: readonly (string | undefined)[]): string[] {
  let rest = text;
  for (const character of shown) if (character !== undefined) rest = rest.replace(character, "\n");
  return rest.split("\n").filter(Boolean);
}

export function parseFont(bytes: Uint8Array): Font {
  const font = create(bytes);
  if ("fonts" in font) throw new TypeError("Expected one font, not a collection");
  return font;
}
