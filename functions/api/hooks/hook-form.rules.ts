import type { Language } from "../../../schemas/primitives.ts";
import { field } from "../../platform/forms/field.rules.ts";
import { defineForm } from "../../platform/forms/form.rules.ts";
import { hooksMessages } from "./hooks.messages.ts";

/** The form that adds a webhook. The handler checks the URL with `parseHookUrl`. */
export const hookForm = (language: Language) => {
  const { url: label, urlHint: hint, problems } = hooksMessages[language];
  return defineForm(language, {
    url: field.note({ label, hint, error: problems.address, maxChars: 500 }),
  });
};
