import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import type { ApiKey } from "#schemas/auth/api-key.ts";
import type { Language } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { apiKeyMessages } from "./api-keys.messages.ts";

export function apiKeyForm(language: Language, isOfficer: boolean) {
  const messages = apiKeyMessages[language];
  return defineForm(language, {
    name: field.note({ label: messages.name, hint: messages.nameHint, maxChars: 60 }),
    days: field.choice({
      label: messages.days,
      as: "inline",
      options: ["30", "90", "365"].map((value) => ({ value, label: messages.dayCount(value) })),
    }),
    maySubmit: field.when(isOfficer, field.checkbox({ label: messages.maySubmit })),
  });
}

/** A key has the seats that its owner held when making it, and still holds. A later term in the same seat is new. */
export function selectKeySeats(key: Pick<ApiKey, "seats">, held: readonly PersonRole[]): PersonRole[] {
  return held.filter(({ role, organisationId, from }) =>
    key.seats.some((seat) => seat.role === role && seat.organisationId === organisationId && seat.from === from),
  );
}
