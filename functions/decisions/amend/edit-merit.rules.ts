import type { NomineeKind } from "../../../schemas/catalogue/awards.ts";
import { maxMeritChars } from "../../../schemas/nominations/merit.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { meritMessages } from "../../nominations/report-content/merit.messages.ts";
import { normaliseMerit } from "../../nominations/report-content/merit.rules.ts";
import { field } from "../../platform/forms/field.rules.ts";
import { defineForm } from "../../platform/forms/form.rules.ts";

/** The desk's form for one awardee's merit line. The limit applies to the line as it is printed. */
export const meritForm = (language: Language, kind: NomineeKind) => {
  const { label, hint } = meritMessages[language];
  const options = { label, hint: hint(kind, maxMeritChars), maxChars: maxMeritChars, rows: 3 };
  const { control, read } = field.prose({ ...options, printed: true });
  return defineForm(language, {
    merit: field.optional({
      control,
      read: (input, name) =>
        read(
          new URLSearchParams({ [name]: normaliseMerit(input.get(name) ?? "") }),
          name,
          language,
        ),
    }),
  });
};
