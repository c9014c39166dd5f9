import type { Language } from "../../../schemas/primitives.ts";
import { field } from "../../platform/forms/field.rules.ts";
import { defineForm } from "../../platform/forms/form.rules.ts";
import { signMessages } from "./sign.messages.ts";

/** The chairman's form. Its box posts `action=sign`, as the button of earlier releases did. */
export const signForm = (language: Language) =>
  defineForm(language, {
    action: field.consent({ label: signMessages[language].choice, value: "sign" }),
  });
