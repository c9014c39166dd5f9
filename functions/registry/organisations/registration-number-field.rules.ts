import type { FieldDefinition, FieldTexts } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { isRegistrationNumber } from "./duplicate-unit.rules.ts";

export const registrationNumberField = (texts: FieldTexts): FieldDefinition<string> =>
  field.line({
    ...texts,
    maxChars: 200,
    width: "medium",
    schema: { safeParse: (text) => ({ success: isRegistrationNumber(text) }) },
  });
