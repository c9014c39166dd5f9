import type { InspectionBudget } from "../inspection-budget.ts";
import { InvalidFile } from "../invalid-file.ts";

/** A parsed PDF value. Dictionaries keep duplicate keys, because viewers disagree on which one wins. */
export type PdfValue =
  | { readonly kind: "name"; readonly text: string }
  | { readonly kind: "number"; readonly value: number }
  | { readonly kind: "string"; readonly text: string }
  | { readonly kind: "array"; readonly items: readonly PdfValue[] }
  | PdfDictionary
  | { readonly kind: "reference"; readonly number: number; readonly generation: number }
  /** The keywords true, false and null. */
  | { readonly kind: "word"; readonly text: string };

/** A PDF dictionary, with its entries in file order. */
export type PdfDictionary = {
  readonly kind: "dictionary";
  readonly entries: readonly (readonly [string, PdfValue])[];
};

/** The values before a keyword such as `endobj` or `stream`, the keyword, and the offset after it. */
type PdfStatement = {
  readonly values: readonly PdfValue[];
  readonly keyword: string;
  readonly end: number;
};

const maxDepth = 100;
const maxTokenBytes = 4096;
/** Maximum number of values in one object, all of which are held in memory together. */
const maxValues = 500_000;
/** A long string takes the memory and time of one value for each so many bytes. */
const bytesPerValue = 64;
const syntaxError = () => new InvalidFile("damaged", "syntax");

/** Parses PDF values up to the next keyword or the end of the input. */
export function readPdfStatement(bytes: Buffer, start: number, budget: InspectionBudget): PdfStatement {
  const reader = { bytes, offset: start, budget, valuesLeft: maxValues };
  const values: PdfValue[] = [];
  const keyword = readValues(reader, values, "keyword", 0);
  budget.spend(Math.floor((reader.offset - start) / bytesPerValue));
  return { values, keyword, end: reader.offset };
}

/** Parses one PDF value. A reference is returned as its object number, since no caller needs more. */
export function readPdfValue(bytes: Buffer, start: number, budget: InspectionBudget): PdfValue | undefined {
  const values: PdfValue[] = [];
  const reader = { bytes, offset: start, budget, valuesLeft: maxValues };
  readValues(reader, values, "one", 0);
  budget.spend(Math.floor((reader.offset - start) / bytesPerValue));
  return values[0];
}

type Reader = {
  readonly bytes: Buffer;
  offset: number;
  readonly budget: InspectionBudget;
  valuesLeft: number;
};
type Terminator = "keyword" | "one" | "]" | ">>";

/** Appends to `values` until the terminator. Returns the text that ended them, which is empty if none did. */
function readValues(reader: Reader, values: PdfValue[], until: Terminator, depth: number): string {
  if (depth > maxDepth) throw new InvalidFile("damaged", "nesting");
  for (;;) {
    if (until === "one" && values.length > 0) return "";
    chargeValue(reader);

    reader.offset = skipWhitespace(reader.bytes, reader.offset);
    if (reader.offset >= reader.bytes.length) {
      if (until === "keyword" || until === "one") return "";
      throw syntaxError();
    }

    const symbol = peekSymbol(reader);
    if (symbol === ">>" || symbol === "]") {
      if (symbol !== until) throw syntaxError();
      reader.offset += symbol.length;
      return symbol;
    }

    const delimited = readDelimitedValue(reader, symbol, depth);
    if (delimited) {
      values.push(delimited);
      continue;
    }

    const token = readToken(reader);
    if (pushToken(values, token)) continue;
    if (until === "keyword") return token;
    throw syntaxError();
  }
}

function chargeValue(reader: Reader): void {
  reader.budget.spend();
  reader.valuesLeft -= 1;
  if (reader.valuesLeft < 0) throw new InvalidFile("decompression-bomb", "objects");
}

/** Returns the next character, or both characters of `<<` and `>>`. */
function peekSymbol({ bytes, offset }: Reader): string {
  const character = String.fromCharCode(bytes[offset] ?? 0);
  const pair = character + String.fromCharCode(bytes[offset + 1] ?? 0);
  return pair === "<<" || pair === ">>" ? pair : character;
}

/** Reads the value that `symbol` opens. Returns undefined at a number or keyword. */
function readDelimitedValue(reader: Reader, symbol: string, depth: number): PdfValue | undefined {
  if (symbol === "/") return readName(reader);
  if (symbol === "(") return readString(reader);
  if (symbol === "<<") return readDictionary(reader, depth);
  if (symbol === "<") return readHexadecimal(reader);
  if (symbol === "[") return readArray(reader, depth);
  if ("{})>".includes(symbol)) throw syntaxError();
  return undefined;
}

/**
 * Appends a number, boolean or null, or combines the last two numbers into a reference. Returns false for any other
 * keyword.
 */
function pushToken(values: PdfValue[], token: string): boolean {
  if (/^[+-]*[0-9.][0-9.-]*$/.test(token)) values.push({ kind: "number", value: Number(token) });
  else if (token === "true" || token === "false" || token === "null") values.push({ kind: "word", text: token });
  else if (token === "R") {
    const [number, generation] = values.splice(-2);
    if (number?.kind !== "number" || generation?.kind !== "number") throw syntaxError();
    values.push({ kind: "reference", number: number.value, generation: generation.value });
  } else return false;
  return true;
}

function readToken(reader: Reader): string {
  const end = findTokenEnd(reader.bytes, reader.offset);
  if (end - reader.offset > maxTokenBytes) throw syntaxError();
  const token = reader.bytes.toString("latin1", reader.offset, end);
  reader.offset = end;
  return token;
}

/** Decodes #xx escapes, which are a common way to obfuscate active content. */
function readName(reader: Reader): PdfValue {
  reader.offset += 1;
  const text = readToken(reader).replaceAll(/#([0-9a-f]{2})/gi, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
  return { kind: "name", text };
}

function readString(reader: Reader): PdfValue {
  const { bytes } = reader;
  const start = reader.offset + 1;
  let depth = 0;
  for (let offset = reader.offset; offset < bytes.length; offset += 1) {
    const byte = bytes[offset];
    if (byte === 0x5c) {
      // Each escape is a match that is held in memory until all are replaced.
      chargeValue(reader);
      offset += 1;
    } else if (byte === 0x28) depth += 1;
    else if (byte === 0x29) {
      depth -= 1;
      if (depth > 0) continue;
      reader.offset = offset + 1;
      return { kind: "string", text: unescapeString(bytes.toString("latin1", start, offset)) };
    }
  }
  throw syntaxError();
}

const controlEscapes = new Map([
  ["n", "\n"],
  ["r", "\r"],
  ["t", "\t"],
  ["b", "\b"],
  ["f", "\f"],
]);

const unescapeString = (text: string) =>
  text.replaceAll(/\\([0-7]{1,3}|\r\n|[^])/g, (_, escaped: string) =>
    /^[0-7]/.test(escaped)
      ? String.fromCharCode(Number.parseInt(escaped, 8) & 0xff)
      : (controlEscapes.get(escaped) ?? escaped.replace(/^[\r\n]+$/, "")),
  );

function readHexadecimal(reader: Reader): PdfValue {
  const end = reader.bytes.indexOf(0x3e, reader.offset);
  if (end < 0) throw syntaxError();
  const digits = reader.bytes.toString("latin1", reader.offset + 1, end).replaceAll(/\s/g, "");
  reader.offset = end + 1;
  return { kind: "string", text: Buffer.from(digits, "hex").toString("latin1") };
}

function readArray(reader: Reader, depth: number): PdfValue {
  reader.offset += 1;
  const items: PdfValue[] = [];
  readValues(reader, items, "]", depth + 1);
  return { kind: "array", items };
}

function readDictionary(reader: Reader, depth: number): PdfDictionary {
  reader.offset += 2;
  const flat: PdfValue[] = [];
  readValues(reader, flat, ">>", depth + 1);
  const entries: [string, PdfValue][] = [];
  for (let index = 0; index < flat.length; index += 2) {
    const key = flat[index];
    const value = flat[index + 1];
    if (key?.kind !== "name" || value === undefined) throw syntaxError();
    entries.push([key.text, value]);
  }
  return { kind: "dictionary", entries };
}

const whitespace = new Set([0x00, 0x09, 0x0a, 0x0c, 0x0d, 0x20]);
const delimiters = new Set([...Buffer.from("()<>[]{}/%")]);

export const isPdfWhitespace = (byte: number | undefined) => byte !== undefined && whitespace.has(byte);

/** Returns whether a byte is part of a token: not whitespace, a delimiter or the end of the file. */
const isRegular = (byte: number | undefined) => byte !== undefined && !whitespace.has(byte) && !delimiters.has(byte);

/** Returns the offset of the next PDF token, skipping whitespace and comments. */
export function skipWhitespace(bytes: Buffer, start: number): number {
  let offset = start;
  for (;;) {
    while (isPdfWhitespace(bytes[offset])) offset += 1;
    if (bytes[offset] !== 0x25) return offset;
    while (offset < bytes.length && bytes[offset] !== 0x0a && bytes[offset] !== 0x0d) offset += 1;
  }
}

/** Returns the offset just after the PDF token that begins at `start`. */
export function findTokenEnd(bytes: Buffer, start: number): number {
  let offset = start;
  while (isRegular(bytes[offset])) offset += 1;
  return offset;
}

/** Returns a dictionary's value for a key; the last one if the key is duplicated. */
export const getDictValue = (dictionary: PdfDictionary, key: string): PdfValue | undefined =>
  dictionary.entries.findLast(([name]) => name === key)?.[1];

/** Returns every value that a dictionary has under these keys, including those of duplicated keys. */
export const listDictValues = ({ entries }: PdfDictionary, ...keys: readonly string[]): PdfValue[] =>
  entries.filter(([key]) => keys.includes(key)).map(([, value]) => value);

/** Returns a dictionary's value for a key if it is an integer. */
export function getDictInteger(dictionary: PdfDictionary, key: string): number | undefined {
  const value = getDictValue(dictionary, key);
  return value?.kind === "number" && Number.isInteger(value.value) ? value.value : undefined;
}

/** Returns whether any dictionary entry with this key has the given PDF name as its value. */
export const hasDictName = (dictionary: PdfDictionary, key: string, name: string): boolean =>
  dictionary.entries.some(([entryKey, value]) => entryKey === key && value.kind === "name" && value.text === name);

const byteOrderMarks = [
  ["\u00fe\u00ff", "utf-16be"],
  ["\u00ff\u00fe", "utf-16le"],
  ["\u00ef\u00bb\u00bf", "utf-8"],
] as const;

/** Decodes a PDF text string: Latin-1, or Unicode after a byte order mark. */
export function decodeTextString(text: string): string {
  const encoding = byteOrderMarks.find(([mark]) => text.startsWith(mark))?.[1];
  return encoding ? new TextDecoder(encoding).decode(Buffer.from(text, "latin1")) : text;
}
