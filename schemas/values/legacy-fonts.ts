import { isVietnameseSyllable } from "./syllables.ts";

/**
 * Encodings from before Unicode, whose fonts (.VnTime, VNI-Times) draw Vietnamese letters in place of Latin-1
 * characters. Without the font, "Nguyễn" reads "NguyÔn" or "Nguyeãn".
 */
export type LegacyFont = "tcvn3" | "vni";

const zip = (from: string, to: string): ReadonlyMap<string, string> =>
  new Map(Array.from(from, (character, index) => [character, to.charAt(index)]));

const tcvn3Letters = zip(
  "¡¢£¤¥¦§¨©ª«¬\u00ad®µ¶·¸¹»¼½¾ÆÇÈÉÊËÌÎÏÐÑÒÓÔÕÖ×ØÜÝÞßáâãäåæçèéêëìíîïñòóôõö÷øùúûüýþμ",
  "ĂÂÊÔƠƯĐăâêôơưđàảãáạằẳẵắặầẩẫấậèẻẽéẹềểễếệìỉĩíịòỏõóọồổỗốộờởỡớợùủũúụừửữứựỳỷỹýỵà",
);

/** TCVN3 has no capitals with a tone: a second font draws the small letters as capitals. */
function decodeTcvn3(word: string): string {
  const decoded = Array.from(word, (letter) => tcvn3Letters.get(letter) ?? letter).join("");
  return /^[^a-z]+[A-Z][^a-z]*$/u.test(word) ? decoded.toUpperCase() : decoded;
}

const vniLetters = zip("ôöñæóòîÔÖÑÆÓÒÎ", "ơưđỉĩịỵƠƯĐỈĨỊỴ");

/** VNI writes the marks as one character after the vowel: sắc, huyền, hỏi, ngã, nặng, no tone. */
const vniMarks = new Map(
  (
    [
      ["ùøûõï", ""],
      ["áàåãäâ", "\u0302"],
      ["éèúüëê", "\u0306"],
    ] as const
  ).flatMap(([characters, shape]) =>
    Array.from(characters, (character, tone): [string, string] => [
      character,
      shape + "\u0301\u0300\u0309\u0303\u0323".charAt(tone),
    ]),
  ),
);

const vniPair = /[aeouyôö][ùøûõï]|[aeo][áàåãäâ]|a[éèúüëê]/iu;
const vniPairOrLetter = new RegExp(`${vniPair.source}|[ôöñæóòî]`, "giu");

const decodeVni = (word: string): string =>
  word
    .replace(vniPairOrLetter, (found) => {
      const [letter, mark] = [found.charAt(0), found.charAt(1)];
      return (vniLetters.get(letter) ?? letter) + (vniMarks.get(mark.toLowerCase()) ?? "");
    })
    .normalize("NFC");

/** Each converts one word, and keeps the letters that its encoding does not have. */
export const wordDecoders = { tcvn3: decodeTcvn3, vni: decodeVni } as const;

const words = /[\p{L}\p{M}\u00a1-\u00ff]+/gu;

/** Words that say nothing about the encoding: ASCII, a lone sign such as ×, and units such as µm. */
export const neutralWord = /^(?:[a-z]+|.|[µμ][glms])$/iu;

/** A letter that neither encoding has. Word turns TCVN3's µ into the Greek letter. */
export const unicodeLetter = /(?![\0-\u00ff]|\u03bc)[\p{L}\p{M}]/u;

/**
 * Detects the legacy encoding of a text: the one under which nearly all accented words become Vietnamese syllables, and
 * more than as written. A text that reads well as it is ("Vò Anh") is never reported, so pass as much text as is known
 * to share one font.
 */
export function detectLegacyFont(text: string): LegacyFont | undefined {
  if (!/[\u00a1-\u00ff\u03bc]/u.test(text) || unicodeLetter.test(text)) return undefined;
  const accented = (text.match(words) ?? []).filter((word) => !neutralWord.test(word));
  const countSyllables = (decode: (word: string) => string) =>
    accented.filter((word) => isVietnameseSyllable(decode(word))).length;
  const asWritten = countSyllables((word) => word.replaceAll("Ð", "Đ").replaceAll("ð", "đ"));
  if (asWritten === accented.length) return undefined;
  const tcvn3 = countSyllables(decodeTcvn3);
  // Ñ alone is no evidence: it is a letter of Ê Đê and Gia Rai.
  const vni = vniPair.test(text) || /ö/iu.test(text) ? countSyllables(decodeVni) : 0;
  const best = Math.max(tcvn3, vni);
  if (best <= asWritten || best < accented.length * 0.66) return undefined;
  return vni >= tcvn3 ? "vni" : "tcvn3";
}

/**
 * Converts text in a legacy encoding to Unicode, and returns other text unchanged. Call it before
 * invisible characters are removed: TCVN3 stores "ư" as the soft hyphen.
 *
 * @example convertLegacyFont("NguyÔn ThÞ Hång") // "Nguyễn Thị Hồng"
 */
export function convertLegacyFont(text: string, font: LegacyFont | undefined = detectLegacyFont(text)): string {
  if (unicodeLetter.test(text)) return convertWithRetypedHorn(text);
  if (font === undefined) return text;
  const converted = text.replace(words, wordDecoders[font]);
  return font === "tcvn3" ? restoreInitials(converted) : converted;
}

/** Only TCVN3 gives these: a sign or an accented capital in a word, or "ư" before a vowel that never follows it. */
const tcvn3Garble = /\p{L}[¡-¬®µ-¾×÷Þþß]|[§®]\p{L}|\p{Ll}[Æ-Ý]|ư[êëìíî]/u;

/** Office hides TCVN3's "ư", so people retype it in Unicode. Any other Unicode letter leaves the text as it is. */
function convertWithRetypedHorn(text: string): string {
  if (!tcvn3Garble.test(text)) return text;
  const encoded = text.replaceAll("ư", "\u00ad").replaceAll("Ư", "¦");
  const hasGarbledWord = (text.match(words) ?? []).some(
    (word) => tcvn3Garble.test(word) && isVietnameseSyllable(decodeTcvn3(word)),
  );
  return hasGarbledWord && detectLegacyFont(encoded) === "tcvn3" ? convertLegacyFont(encoded, "tcvn3") : text;
}

/** Capitalises a word such as "ánh", which TCVN3 cannot, where every other word has a capital. */
export function restoreInitials(text: string): string {
  const tonedInitial = /(?<!\S)(?![a-zăâêôơưđ])\p{Ll}/gu;
  const isName = /\p{Lu}/u.test(text) && !/(?<!\S)[a-zăâêôơưđ]/u.test(text);
  return isName ? text.replace(tonedInitial, (letter) => letter.toUpperCase()) : text;
}
