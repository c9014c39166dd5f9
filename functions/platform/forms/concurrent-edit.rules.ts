import { type Language, Prose } from "#schemas/primitives.ts";
import type { FieldDefinition } from "./field-types.rules.ts";

/** The hidden field that holds a checksum of each stored value as the form was served. */
export const versionFieldName = "formVersion";

/** A field that was saved elsewhere after the form was opened. */
export type FieldChange = {
  readonly field: string;
  readonly saved: readonly string[];
  /** Absent if the user left the field as it was served. */
  readonly yours?: readonly string[];
};

const textsOf = (input: URLSearchParams, name: string): readonly string[] =>
  input
    .getAll(name)
    .map((text) => Prose.parse(text))
    .filter((text) => text !== "");

type Definition = {
  readonly language: Language;
  readonly fields: Readonly<Record<string, FieldDefinition>>;
};

/**
 * A polynomial checksum of a field's value, so that two spellings of one date are no change. It is no protection
 * against forgery.
 */
function checksumOf({ fields, language }: Definition, input: URLSearchParams, name: string): string {
  const result = fields[name]?.read(input, name, language);
  const value = result && "value" in result ? result.value : textsOf(input, name);
  let sum = 0;
  for (const character of JSON.stringify([name, value]))
    sum = (sum * 8209 + (character.codePointAt(0) ?? 0)) % 999_999_999_989;
  return sum.toString(36);
}

export const versionOf = (form: Definition, stored: URLSearchParams): string =>
  Object.keys(form.fields)
    .map((name) => checksumOf(form, stored, name))
    .join(".");

/**
 * Merges posted input with what was saved elsewhere in the meantime. A field that the user left alone takes the saved
 * text, and one that both edited keeps the user's. Input without a version has no changes: it replaces what is stored.
 */
export function mergeEdits(
  form: Definition,
  posted: URLSearchParams,
  stored: URLSearchParams,
): { readonly input: URLSearchParams; readonly changes: readonly FieldChange[] } {
  const version = posted.get(versionFieldName);
  if (version === null) return { input: posted, changes: [] };
  const served = new Set(version.split("."));
  const input = new URLSearchParams(posted);
  const changes: FieldChange[] = [];
  for (const field of Object.keys(form.fields)) {
    const [storedSum, postedSum] = [checksumOf(form, stored, field), checksumOf(form, posted, field)];
    if (served.has(storedSum) || storedSum === postedSum) continue;
    const saved = textsOf(stored, field);
    if (served.has(postedSum)) {
      input.delete(field);
      for (const text of saved) input.append(field, text);
      changes.push({ field, saved });
    } else changes.push({ field, saved, yours: textsOf(posted, field) });
  }
  return { input, changes };
}
