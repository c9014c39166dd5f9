import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { type Language, Line } from "#schemas/primitives.ts";
import { type PersonName, readPersonName } from "#schemas/values/person-name.ts";
import { salutationField } from "../start/start-form.rules.ts";

/** Reads a posted name and the choice of Ông or Bà. A title before a new name wins, and leaves the name bare. */
export function readAddressedName(form: URLSearchParams, stored: Nominee, language: Language): PersonName {
  const name = Line.parse(form.get("nomineeName") ?? stored.name);
  if (stored.kind !== "individual") return { name };

  const choice = salutationField(language).read(form, "salutation", language);
  const salutation = ("value" in choice ? choice.value : undefined) ?? stored.salutation;
  const titled = readPersonName(name);
  // Ông is a family name too. If it was taken for a title, typing it again puts it back.
  const restoresFamilyName = name === `Ông ${stored.name}` && stored.salutation === "Ông" && salutation === "Ông";
  const hasTitle = titled.salutation !== undefined && name !== stored.name && !restoresFamilyName;
  return hasTitle ? titled : { name, ...(salutation && { salutation }) };
}

export function listSalutationErrors(form: URLSearchParams, language: Language): FormState["errors"] {
  const choice = salutationField(language).read(form, "salutation", language);
  return "error" in choice ? [{ field: "salutation", message: choice.error }] : [];
}
