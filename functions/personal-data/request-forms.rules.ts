import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { DataSubjectKey } from "#schemas/registry/data-subject-key.ts";
import { requestMessages } from "./request.messages.ts";

export function searchForm(language: Language) {
  const { who, unit, unitHint } = requestMessages[language];
  return defineForm(language, {
    who: field.note({ label: who, maxChars: 200 }),
    unit: field.optional(field.note({ label: unit, hint: unitHint, maxChars: 200 })),
  });
}

export function erasureForm(language: Language) {
  const { consent, consentError } = requestMessages[language];
  return defineForm(language, {
    consent: field.consent({ label: consent, error: consentError, value: "yes" }),
  });
}

export type Match = { readonly key: DataSubjectKey; readonly name: string; readonly unit: string };
