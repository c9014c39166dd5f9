import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type FormState, withErrors } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";

/** The form for an emailed code, with the text in its field and the reason it was refused, if any. */
export function codeForm(
  language: Language,
  texts: { readonly code: string; readonly codeHint: string },
  code: string,
  refusal: string | undefined,
): FormState {
  const definition = defineForm(language, {
    code: field.note({
      label: texts.code,
      hint: texts.codeHint,
      maxChars: 100,
      inputmode: "numeric",
      autocomplete: "one-time-code",
      width: "medium",
    }),
  });
  return withErrors(definition.blank({ code }), { code: refusal });
}
