import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { type GeneratedSlot, generatedSlots } from "#schemas/catalogue/documents/slots.ts";
import type { Language } from "#schemas/primitives.ts";
import { reportMessages } from "../../letters/report.messages.ts";

/** The form with which the head of a unit confirms its report and letter. */
export const confirmReportForm = (language: Language) =>
  defineForm(language, { consent: field.consent({ label: reportMessages[language].link.choice }) });

/** Reads which documents a confirming form showed. */
export function readShownDocuments(form: URLSearchParams): readonly GeneratedSlot[] {
  const named = (form.get("documents") ?? "").split(" ");
  return generatedSlots.filter((slot) => named.includes(slot));
}

/** A form of its own, because programs confirm by posting no choice at all. */
export function returnReportForm(language: Language) {
  const { reason, error } = reportMessages[language].link.sendBack;
  return defineForm(language, {
    reason: field.prose({ label: reason, error, minChars: 5, maxChars: 1000, rows: 3 }),
  });
}
