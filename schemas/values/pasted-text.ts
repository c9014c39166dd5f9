/**
 * Word copies characters of the Symbol and Wingdings fonts as private-use code points, which no other font can show.
 * These are the ones that carry a meaning.
 */
const symbolFontSigns: Readonly<Record<string, string>> = {
  "\uf020": " ",
  "\uf025": "%",
  "\uf02b": "+",
  "\uf02d": "-",
  "\uf0a3": "≤",
  "\uf0ae": "→",
  "\uf0b0": "°",
  "\uf0b1": "±",
  "\uf0b3": "≥",
  "\uf0b4": "×",
  "\uf0e0": "→",
};

/** The bullets of Word's bullet library, in Symbol and Wingdings. */
const wordBullets = /[\uf06c\uf06e\uf071\uf075\uf076\uf09f\uf0a7\uf0a8\uf0b7\uf0d8\uf0e8\uf0fc]/gu;

/** Any other list marker. Ticked and empty boxes differ in meaning, so they are left alone. */
const listMarker = /^([^\S\n]*)[\uf021-\uf0ff‣⁃∙■▪▫▶▸►◆◇○●◦❖➔➢➤](?=\s)/gmu;

/** Replaces Word's bullets and symbols with characters that pages and PDFs can show. */
export const replaceWordSymbols = (text: string): string =>
  text
    .replace(/[\uf020-\uf0ff]/gu, (symbol) => symbolFontSigns[symbol] ?? symbol)
    .replace(wordBullets, "•")
    .replace(listMarker, "$1•");

/** Word's second-level bullet is the letter o in Courier, followed by a tab. */
const letterBullet = /^([^\S\n]*)o(?=\t)/gmu;

/** Spaces cannot keep a row's cells apart if one is empty, or if a figure is grouped by spaces. */
const needsCellBorders = (row: string): boolean =>
  /\d\t{2,}\d/u.test(row) || (/\d\t\d/u.test(row) && /\d[ \u00a0\u202f]\d{3}(?!\d)/u.test(row));

const drawCellBorders = (row: string): string => (needsCellBorders(row) ? row.replaceAll("\t", " | ") : row);

/** CR, VT (Word's Shift+Enter), FF, NEL and the Unicode line and paragraph separators. */
const lineBreak = /\r\n|[\r\v\f\u0085\u2028\u2029]/gu;

/** Zero-width spaces, fillers and the invisible separator. They are dropped except between digits. */
const invisibleSpace = /[\u115f\u1160\u180e\u200b\u2063\u3164\ufeff\uffa0]/u;
const invisibleBetweenDigits = /(?<=\d)\p{Default_Ignorable_Code_Point}+(?=\d)/gu;

/**
 * Turns every line break into `\n` and every other separator into a space, so that removing control characters
 * afterwards cannot join the cells of a pasted table.
 */
export const normalizeSeparators = (text: string): string =>
  text
    .replace(lineBreak, "\n")
    .replace(letterBullet, "$1•")
    .replace(/.+/gu, drawCellBorders)
    .replace(invisibleBetweenDigits, (run) => (invisibleSpace.test(run) ? " " : run))
    .replace(/[^\P{Cc}\n]|[\p{Zs}\u2800]/gu, " ");
