import {
  detectLegacyFont,
  type LegacyFont,
  neutralWord,
  restoreInitials,
  unicodeLetter,
  wordDecoders,
} from "#schemas/values/legacy-fonts.ts";
import { isVietnameseSyllable } from "#schemas/values/syllables.ts";

/** A piece of a paragraph, with the encoding that its font suggests. `unicode` is for signs, which no font changes. */
export type EncodedText = { readonly text: string; readonly encoding: LegacyFont | "unicode" | "unknown" };

/** Returns the text of each piece of a paragraph in Unicode. */
export type LegacyDecoder = (pieces: readonly EncodedText[]) => string[];

/** A word in a legacy font. `evidence` is positive if it needs decoding, negative if it is Unicode, and 0 if unclear. */
type Word = {
  readonly text: string;
  readonly start: number;
  readonly sentence: number;
  readonly font: LegacyFont;
  readonly evidence: number;
};

const wordOrSentenceEnd = /[\p{L}\p{M}\u00a1-\u00ff]{1,40}|(?<end>[.:;!?\n])/gu;
const legacyLetter = /[\u00a1-\u00ff\u03bc]/u;

/** These prove no encoding: people retype them in Unicode within legacy words, and TCVN3's "ý" is Unicode's. */
const inconclusiveLetters = /[ưƯơƠđĐăĂý]/gu;

/**
 * Creates the decoder of one document. A legacy font does not prove a legacy encoding: people type Unicode in it, and
 * replace TCVN3's "ư", which Word hides as a soft hyphen. So each word is judged by its spelling. One that reads both
 * ways, as "có" and "cú" do, follows its sentence, else its paragraph, else the text before it, else its font.
 */
export function createLegacyDecoder(): LegacyDecoder {
  let earlierEvidence = 0;
  return (pieces) => {
    const words = listWordsInLegacyFont(pieces);
    if (words.length === 0) return pieces.map(({ text }) => text);

    const ofParagraph = sumEvidence(words);
    const ofFont = words.some(({ text }) => unicodeLetter.test(text)) ? -1 : 1;
    const ofSurroundings = ofParagraph || earlierEvidence || ofFont;
    earlierEvidence += ofParagraph;

    const encoded = [...Map.groupBy(words, ({ sentence }) => sentence).values()].flatMap((sentence) => {
      const ofSentence = sumEvidence(sentence) || ofSurroundings;
      return sentence.filter(({ evidence }) => (evidence || ofSentence) > 0);
    });
    return decodeWords(pieces, encoded);
  };
}

const sumEvidence = (words: readonly Word[]): number => words.reduce((sum, { evidence }) => sum + evidence, 0);

/** A word may span pieces, because Word gives a letter that the font lacks a run in another font. */
function listWordsInLegacyFont(pieces: readonly EncodedText[]): Word[] {
  const undeclared = pieces.map(({ text, encoding }) => (encoding === "unknown" ? text : " ")).join("");
  const detected = detectLegacyFont(
    undeclared
      .split(" ")
      .filter((word) => word.search(inconclusiveLetters) === -1)
      .join(" "),
  );
  const fontByEncoding = { tcvn3: "tcvn3", vni: "vni", unknown: detected, unicode: undefined } as const;
  if (pieces.every(({ encoding }) => fontByEncoding[encoding] === undefined)) return [];

  const fonts = pieces.flatMap(({ text, encoding }) => text.split("").map(() => fontByEncoding[encoding]));
  const letters = pieces.map(({ text, encoding }) => (encoding === "unicode" ? " ".repeat(text.length) : text));
  const words: Word[] = [];
  let sentence = 0;
  for (const { 0: text, index: start, groups } of letters.join("").matchAll(wordOrSentenceEnd)) {
    const font = fonts[start + Math.max(text.search(legacyLetter), 0)];
    if (groups?.["end"] !== undefined) sentence += 1;
    else if (font) words.push({ text, start, sentence, font, evidence: weighSpelling(text, font) });
  }
  return words;
}

function weighSpelling(word: string, font: LegacyFont): number {
  // Any ASCII letter can stand in, because only the word's other letters are weighed.
  const masked = word.replaceAll(inconclusiveLetters, "u");
  if (neutralWord.test(masked)) return 0;
  // Decoded, it would be "Ơng", "ễng" or "ụng", which are spelled well but are no words.
  if (/^ông$/iu.test(word)) return -1;

  const decoded = wordDecoders[font](word);
  const hasInnerCapital = /\p{Ll}\p{Lu}/u.test(word);
  if (hasInnerCapital || !isWellSpelled(word)) return isWellSpelled(decoded) ? 1 : 0;

  const readsBothWays = decoded !== word && isWellSpelled(decoded) && !unicodeLetter.test(masked);
  return readsBothWays ? 0 : -1;
}

/** A syllable that ends in c, ch, p or t has the tone sắc or nặng. */
function isWellSpelled(word: string): boolean {
  const hasWrongTone = /(?:ch?|p|t)$/iu.test(word) && !/[\u0301\u0323]/u.test(word.normalize("NFD"));
  return !hasWrongTone && isVietnameseSyllable(word);
}

/** Each decoded letter stays in the piece in which it began, so that it keeps its format. */
function decodeWords(pieces: readonly EncodedText[], words: readonly Word[]): string[] {
  const characters = pieces.flatMap(({ text }) => text.split(""));
  for (const word of words) characters.splice(word.start, word.text.length, ...decodeByPosition(word));

  const tcvn3Starts = new Set(words.filter(({ font }) => font === "tcvn3").map(({ start }) => start));
  let end = 0;
  return pieces.map(({ text }) => {
    const start = end;
    end += text.length;
    const decoded = characters.slice(start, end).join("");
    return tcvn3Starts.has(start + text.search(/[\p{L}\u00a1-\u00ff]/u)) ? restoreInitials(decoded) : decoded;
  });
}

/** Returns one text for each stored character. That of a VNI accent is empty, because it joins its vowel. */
function decodeByPosition({ text, font }: Word): string[] {
  const decode = wordDecoders[font];
  const decoded = decode(text);
  if (decoded.length === text.length) return decoded.split("");

  const ends = text.split("").map((_, index) => decode(text.slice(0, index + 1)).length);
  return ends.map((end, index) => decoded.slice(ends[index - 1] ?? 0, end));
}
