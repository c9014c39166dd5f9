import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { StaffImport } from "#schemas/registry/registry-sheet.ts";
import { sheetMessages } from "../sheet.messages.ts";
import { staffMessages } from "../staff/staff.messages.ts";

export function commitSheetForm(language: Language, surnames: StaffImport["staff"]["surnames"] = []) {
  const { reason: label, reasonHint: hint, reasonError: error } = sheetMessages[language];
  const options = surnames.map(({ email, name }) => ({ value: email, label: `${name} (${email})` }));
  return defineForm(language, {
    surnames: field.when(
      options.length > 0,
      field.optional(field.checkboxes({ ...staffMessages[language].surnames, options })),
    ),
    reason: field.note({ label, hint, error, minChars: 5, maxChars: 500 }),
  });
}
