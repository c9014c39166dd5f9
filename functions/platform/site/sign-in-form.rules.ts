import type { Language } from "#schemas/primitives.ts";
import { field } from "../forms/field.rules.ts";
import { defineForm } from "../forms/form.rules.ts";
import { homeMessages } from "./home.messages.ts";

/** The form that requests a sign-in code. `error` is the message for an invalid address. */
export function signInForm(language: Language, error?: string) {
  const { address: label, addressHint: hint } = homeMessages[language];
  return defineForm(language, {
    email: field.email({ label, hint, error, autocomplete: "email" }),
  });
}
