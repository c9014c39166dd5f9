import type { FieldError } from "#functions/platform/components/forms/field.tsx";
import { unprintableErrors } from "#functions/platform/messages/unprintable.messages.ts";
import { maxMeritChars } from "#schemas/nominations/merit.ts";
import type { Language } from "#schemas/primitives.ts";
import { meritMessages } from "../../achievement-report/merit.messages.ts";
import { isMeritTooLong } from "../../achievement-report/merit.rules.ts";

export const meritErrors = (merit: string, language: Language): FieldError[] =>
  isMeritTooLong(merit)
    ? [{ field: "merit", message: meritMessages[language].tooLong(maxMeritChars, merit.length) }]
    : unprintableErrors([["merit", merit]], language);
