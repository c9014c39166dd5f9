import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { Language } from "#schemas/primitives.ts";
import { spellingMessages } from "../document/spelling.messages.ts";
import { signWording } from "../external/approval.messages.ts";

export function signForm(language: Language, isExternal = false, correctedNames: readonly string[] = []) {
  const { acknowledged } = spellingMessages[language].typo;
  const hint = correctedNames.length > 0 ? acknowledged(abridgeNames(correctedNames, language)) : undefined;
  const { choice, legend, sendBack } = signWording(language, isExternal);
  return defineForm(language, {
    action: field.choice({
      label: legend,
      options: [
        { value: "sign", label: choice, hint },
        { value: "return", label: sendBack.choice },
      ],
    }),
    reason: field.onlyIf(
      "action",
      "return",
      field.prose({
        label: sendBack.reason,
        error: sendBack.error,
        minChars: 5,
        maxChars: 500,
        rows: 3,
      }),
    ),
  });
}
