import type { Language } from "../../../schemas/primitives.ts";
import { field } from "../../platform/forms/field.rules.ts";
import { defineForm } from "../../platform/forms/form.rules.ts";
import { reportMessages } from "./report.messages.ts";

/** The form with which the head of a unit confirms its report and letter. */
export const confirmReportForm = (language: Language) =>
  defineForm(language, { consent: field.consent({ label: reportMessages[language].link.choice }) });
