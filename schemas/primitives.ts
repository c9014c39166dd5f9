import * as z from "zod";
import { convertLegacyFont } from "./values/legacy-fonts.ts";
import { normalizeSeparators, replaceWordSymbols } from "./values/pasted-text.ts";

// Every zod call builds a schema when a function loads, so common ones are built once, here.

/** A whole number from 0 up. */
export const NonNegativeInt = z.int().nonnegative();

/** A whole number from 1 up. */
export const PositiveInt = z.int().positive();

/** The smallest difference between two scores. */
export const pointStep = 0.5;

/** A total or a criterion's share of it, in whole or half points. */
export const Score = z.number().min(0).max(100).multipleOf(pointStep);

/** A string of at least one character, taken as it is. */
export const NonEmptyString = z.string().min(1);

/**
 * An ISO 8601 timestamp in UTC with milliseconds. No value has `format`: it only keeps the compiler from taking a day
 * for a moment. A plain `string` passes as either.
 */
export type Instant = string & { readonly format?: "instant" };
export const Instant: z.ZodType<Instant, string> = z.iso.datetime({ precision: 3 });

/** A calendar date in Vietnam: `2022-10-16`. */
export type LocalDate = string & { readonly format?: "date" };
export const LocalDate: z.ZodType<LocalDate, string> = z.iso.date();

/** A readable identifier of lower-case letters, digits and hyphens, which a data file may choose. */
export const Slug = z
  .string()
  .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/)
  .max(80);
export type Slug = z.infer<typeof Slug>;

/** A system-generated identifier: a letter for the record type, a hyphen and 16 random characters. */
export const Id = z.string().regex(/^[a-z]-[0-9a-z]{16}$/);
export type Id = z.infer<typeof Id>;

/** SHA-256 as 64 hexadecimal digits. */
export const Digest = z.string().regex(/^[0-9a-f]{64}$/);
export type Digest = z.infer<typeof Digest>;

/**
 * Removes invisible and bidirectional characters, which could make equal names differ. Joiners and emoji selectors
 * remain unless the text has no visible character.
 */
export function stripInvisible(text: string): string {
  const stripped = text.replace(/(?![\u200c\u200d\ufe0f])\p{Default_Ignorable_Code_Point}/gu, "");
  return /[^\u200c\u200d\ufe0f\s\p{Cc}]/u.test(stripped) ? stripped : "";
}

const toLine = (text: string): string =>
  stripInvisible(text)
    .normalize("NFC")
    .replace(/\p{Cc}+/gu, " ")
    .replace(/\s+/gu, " ")
    .trim();

const toProse = (text: string): string =>
  stripInvisible(text)
    .normalize("NFC")
    .replace(/\r\n?/gu, "\n")
    .replace(/[^\P{Cc}\n]/gu, "")
    .replace(/\n{3,}/gu, "\n\n")
    .trim();

/** `Line` for stored and signed records. Must not change: their hashes cover the parsed text. */
export const StoredLine = z.string().transform(toLine);

/** `Prose` for stored and signed records. Must not change: their hashes cover the parsed text. */
export const StoredProse = z.string().transform(toProse);

const cleanPasted = (text: string): string =>
  replaceWordSymbols(stripInvisible(convertLegacyFont(normalizeSeparators(text))));

/**
 * Single-line user input: trimmed, normalised to NFC, and without control or invisible characters. Text in a legacy
 * font becomes Unicode.
 */
export const Line = z.string().transform((text) => toLine(cleanPasted(text)));
export type Line = z.infer<typeof Line>;

/** A quick test by which a list's lines are counted against its limit, before any is cleaned. */
export const hasVisibleText = (text: string): boolean => /[^\s\p{C}\p{Default_Ignorable_Code_Point}]/u.test(text);

/** An email address from user input. */
export const Email = z.email().max(200);
export type Email = z.infer<typeof Email>;

/**
 * Multi-line user input. Line breaks are preserved, other separators become spaces, and invisible characters are
 * removed.
 */
export const Prose = z.string().transform((text) => toProse(cleanPasted(text)));
export type Prose = z.infer<typeof Prose>;

export const Bilingual = z.object({ vi: NonEmptyString, en: NonEmptyString });
export type Bilingual = z.infer<typeof Bilingual>;

/** The language of a page. Vietnamese is the default. */
export const Language = z.enum(["vi", "en"]);
export type Language = z.infer<typeof Language>;

/** A decision's number. The office's register may add one letter: `203a` is independent of 203, and follows it. */
export const DecisionNumber = z.union([PositiveInt, z.string().regex(/^[1-9]\d{0,5}[a-z]$/u)]);
export type DecisionNumber = z.infer<typeof DecisionNumber>;

/** The form of address before a person's name on a paper. */
export const Salutation = z.enum(["Ông", "Bà"]);
export type Salutation = z.infer<typeof Salutation>;
