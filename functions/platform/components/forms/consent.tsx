import type { Language } from "#schemas/primitives.ts";
import { uiMessages } from "../../messages/ui.messages.ts";
import type { Consent } from "../../pure/consent.ts";
import { usePageContext } from "../use-page-context.ts";
import { CheckboxField, type FieldError } from "./field.tsx";

// Some mail scanners open a link and submit its forms as served. A form that decides something therefore carries the
// decision in an unticked box, never in a button or a hidden field.

/** Builds the error for a required checkbox that was left unticked. `field` is the checkbox's id. */
export const untickedError = (field: string, language: Language): FieldError => ({
  field,
  message: uiMessages[language].unticked,
});

export const consentErrors = (consent: Consent, language: Language): readonly FieldError[] =>
  consent === "missing" ? [untickedError("consent", language)] : [];

type Props = {
  /** The decision in the first person: "I confirm both documents". */
  readonly label: string;
  readonly consent: Consent;
};

/**
 * A consent checkbox for a form that has no field naming its action; `readConsent` parses it. If there is such a field
 * (`action=sign`), make that field a `CheckboxField` instead.
 */
export function ConsentField({ label, consent }: Props) {
  const { language } = usePageContext();
  return consent === "not-asked" ? null : (
    <>
      <input type="hidden" name="consentAsked" value="yes" />
      <CheckboxField
        name="consent"
        label={label}
        checked={consent === "given"}
        errors={consentErrors(consent, language)}
      />
    </>
  );
}
