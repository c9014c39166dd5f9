/**
 * The state of a form's consent box: not on the form, on it and not submitted yet, submitted ticked, or submitted
 * unticked.
 */
export type Consent = "not-asked" | "asked" | "given" | "missing";

/**
 * Reads the box of `ConsentField`. Only a form that was served with the box needs it ticked: API clients that post the
 * other fields by name have made their choice by doing so.
 */
export function readConsent(form: URLSearchParams): Consent {
  if (!form.has("consentAsked")) return "not-asked";
  return form.get("consent") === "yes" ? "given" : "missing";
}
