import type { Language } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry/registry.ts";
import { field } from "../../platform/forms/field.rules.ts";
import { defineForm } from "../../platform/forms/form.rules.ts";
import { lateAdmissionMessages } from "./late.messages.ts";

/** The form that lets one of the found units register late. */
export const lateAdmissionForm = (language: Language, found: readonly Organisation[]) => {
  const messages = lateAdmissionMessages[language];
  const { errors } = messages;
  return defineForm(language, {
    unit: field.choice({
      label: messages.unit,
      error: errors.unit,
      options: found.map(({ id, name, province }) => ({ value: id, label: name, hint: province })),
    }),
    reason: field.note({
      label: messages.reason,
      hint: messages.reasonHint,
      error: errors.reason,
      maxChars: 500,
    }),
  });
};
