import { fontCoverage } from "./font-coverage.ts";
import { replaceWordSymbols } from "./pasted-text.ts";

/** Spaces, control and invisible characters need no glyph: the typesetter replaces or drops them. */
const unprintable = new RegExp(
  `[^${Object.values(fontCoverage).join("")}\\s\\p{Cc}\\p{Default_Ignorable_Code_Point}]`,
  "gu",
);

/** Lists the distinct characters of a text that no font of the PDF documents has. */
export const findUnprintable = (text: string): string[] => [
  ...new Set(replaceWordSymbols(text).normalize("NFC").match(unprintable)),
];

/** Checks that the PDF documents can print every character of a text. */
export const isPrintable = (text: string): boolean => findUnprintable(text).length === 0;

/** A text that would print with boxes, and the characters that cause them. */
export type UnprintableText = { readonly text: string; readonly characters: readonly string[] };

/** Lists the texts anywhere in a document's content that have an unprintable character. */
export const findUnprintableTexts = (content: unknown): UnprintableText[] =>
  [...new Set(listTexts(content))]
    .map((text) => ({ text, characters: findUnprintable(text) }))
    .filter(({ characters }) => characters.length > 0);

function listTexts(content: unknown): string[] {
  if (typeof content === "string") return [content];
  if (typeof content !== "object" || content === null || ArrayBuffer.isView(content)) return [];
  return Object.values(content).flatMap(listTexts);
}

/** Formats a character's code point: `U+1F600`. */
export const formatCodePoint = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;

const maxNamedCharacters = 5;

/** Names characters for a message, with code points in case the screen lacks them too: `😀 (U+1F600)`. */
export const nameCharacters = (characters: readonly string[]): string =>
  characters
    .slice(0, maxNamedCharacters)
    .map((character) => `${character} (${formatCodePoint(character)})`)
    .join(", ") + (characters.length > maxNamedCharacters ? ", …" : "");
