import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import { reasonField } from "../../reason-field.rules.ts";
import { ownPasskeysMessages } from "./passkeys.messages.ts";

export function addPasskeyForm(language: Language) {
  const { name: label, nameHint: hint, errors } = ownPasskeysMessages[language];
  return defineForm(language, {
    name: field.note({ label, hint, error: errors.name, maxChars: 60 }),
  });
}

/** The form that asks for lost passkeys to be removed. */
export function lostPasskeysForm(language: Language) {
  const { reason: label, reasonHint: hint, errors } = ownPasskeysMessages[language];
  return defineForm(language, { reason: reasonField({ label, hint, error: errors.reason }) });
}
