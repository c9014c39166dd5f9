import type { WordFormat, WordOmission, WordSpan } from "#schemas/documents/word-text.ts";
import { hasVisibleText, stripInvisible } from "#schemas/primitives.ts";
import { tabGap } from "./elements.ts";
import type { EncodedText, LegacyDecoder } from "./legacy-text.ts";
import type { RunFormat } from "./styles.ts";
import { decodeSymbol, hasPrivateCharacter, isSymbolFont } from "./symbols.ts";
import type { TextLimit } from "./text-limit.ts";

/** Collects the spans of one paragraph. */
export type SpanWriter = {
  /** Adds text as it is stored, which its font may turn into other letters or signs. */
  readonly addText: (text: string, format: RunFormat) => void;
  /** Adds text that no font changes. Undefined stands for a sign that could not be decoded. */
  readonly addSign: (sign: string | undefined, format: RunFormat) => void;
  readonly addOmission: (omitted: WordOmission) => void;
  readonly finish: () => WordSpan[];
};

/** Neighbouring runs of one format. Word splits runs even between a letter and its accent, so they are decoded last. */
type Piece = {
  readonly kind: "text";
  text: string;
  readonly formats: readonly WordFormat[];
  readonly shiftHalfPoints: number;
  readonly isUpperCase: boolean;
  readonly encoding: EncodedText["encoding"];
};

export function createSpanWriter(limit: TextLimit, decodeLegacyText: LegacyDecoder): SpanWriter {
  const pieces: (Piece | Extract<WordSpan, { kind: "omission" }>)[] = [];

  const add = (piece: (typeof pieces)[number]) => {
    const last = pieces.at(-1);
    if (piece.kind === "text" && last?.kind === "text" && isSameFormat(last, piece)) {
      last.text += piece.text;
      return;
    }
    limit.countElement();
    pieces.push(piece);
  };

  const addOmission: SpanWriter["addOmission"] = (omitted) => {
    add({ kind: "omission", omitted });
  };

  const addSign: SpanWriter["addSign"] = (sign, { formats, shiftHalfPoints }) => {
    if (sign === undefined) addOmission("symbol");
    else
      add({
        kind: "text",
        text: limit.takeText(sign),
        formats,
        shiftHalfPoints,
        isUpperCase: false,
        encoding: "unicode",
      });
  };

  const addLetters: SpanWriter["addText"] = (text, { formats, shiftHalfPoints, isUpperCase, otherFont }) => {
    add({
      kind: "text",
      text: limit.takeText(text),
      formats,
      shiftHalfPoints,
      isUpperCase: isUpperCase || isTcvn3CapitalFont(otherFont),
      encoding: findEncoding(otherFont),
    });
  };

  const addText: SpanWriter["addText"] = (text, format) => {
    const mayHaveSigns = hasPrivateCharacter(text) || [format.asciiFont, format.otherFont].some(isSymbolFont);
    if (!mayHaveSigns) {
      addLetters(text, format);
      return;
    }

    for (const character of limit.iterate(text)) {
      const sign = decodeCharacter(character, format);
      if (sign === character) addLetters(character, format);
      else addSign(sign, format);
    }
  };

  const finish = () => {
    const texts = decodeLegacyText(
      pieces.map((piece) => (piece.kind === "text" ? piece : { text: " ", encoding: "unicode" })),
    );
    const baseline = findBaseline(pieces.filter((piece) => piece.kind === "text"));
    const spans = pieces.map((piece, index) =>
      piece.kind === "text" ? toSpan(applyShift(piece, baseline), texts[index] ?? "") : piece,
    );
    return spans.some((span) => span.kind !== "text" || span.text.trim() !== "") ? spans : [];
  };

  return { addText, addSign, addOmission, finish };
}

export const textOf = (span: WordSpan | undefined): string => (span?.kind === "text" ? span.text : "");

/** Returns what a character shows in the font that its run has for it. */
export function decodeCharacter(character: string, { asciiFont, otherFont }: RunFormat): string | undefined {
  const usesAsciiFont = character < "\u0080" || (hasPrivateCharacter(character) && !isSymbolFont(otherFont));
  return decodeSymbol(usesAsciiFont ? asciiFont : otherFont, character);
}

const isSameFormat = (piece: Piece, other: Piece): boolean =>
  piece.encoding === other.encoding &&
  piece.shiftHalfPoints === other.shiftHalfPoints &&
  piece.isUpperCase === other.isUpperCase &&
  piece.formats.join() === other.formats.join();

/** A paragraph may be shifted as a whole, so its smallest shift counts as none. */
function findBaseline(pieces: readonly Piece[]): number {
  const shifts = pieces.map(({ shiftHalfPoints }) => shiftHalfPoints);
  return shifts.toSorted((shift, other) => Math.abs(shift) - Math.abs(other))[0] ?? 0;
}

function applyShift(piece: Piece, baseline: number): Piece {
  if (piece.shiftHalfPoints === baseline) return piece;
  return { ...piece, formats: [...piece.formats, piece.shiftHalfPoints > baseline ? "raised" : "lowered"] };
}

const isTcvn3CapitalFont = (font: string): boolean => /^\.Vn.*H$/u.test(font);

function findEncoding(font: string): Piece["encoding"] {
  if (/^\.vn/iu.test(font)) return "tcvn3";
  return /^vni-/iu.test(font) ? "vni" : "unknown";
}

/** Columns are often typed with spaces, which a browser would collapse into one. */
const typedGap = / {3,}/gu;

function toSpan({ formats, isUpperCase }: Piece, decoded: string): WordSpan {
  const visible = (hasVisibleText(decoded) ? stripInvisible(decoded) : decoded.replace(/\S/gu, ""))
    .replace(/[^\P{Cc}\n]/gu, " ")
    .replace(typedGap, tabGap)
    .normalize("NFC");
  return { kind: "text", text: isUpperCase ? visible.toUpperCase() : visible, formats };
}
