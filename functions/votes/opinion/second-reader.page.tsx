import { Button } from "#functions/platform/components/forms/button.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { Form, FormFields } from "#functions/platform/forms/form.page.tsx";
import { defineForm, type StateOf } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { opinionMessages } from "./opinion.messages.ts";
import type { Naming } from "./opinion.rules.ts";

/** A post without the field names the default. */
export function secondReaderForm(language: Language, choices: readonly Person[], defaultId: string | undefined) {
  const { label, hint } = opinionMessages[language].second;
  const options = choices.map(({ id, name }) => ({ value: id, label: name }));
  return defineForm(language, {
    second: field.ifAbsent<string | undefined>(defaultId, field.choice({ label, hint, options, as: "select" })),
  });
}

export type SecondReaderChoice = {
  readonly form: StateOf<typeof secondReaderForm>;
  readonly hasChoices: boolean;
  /** Set once the scan has been entered, when the choice has a form of its own. */
  readonly namings: readonly Naming[] | undefined;
};

export function SecondReaderField({ form, hasChoices }: SecondReaderChoice) {
  const { second } = opinionMessages[usePageContext().language];
  return hasChoices ? <FormFields form={form} /> : <p>{second.nobody}</p>;
}

export function ReplaceSecondReader({ choice }: { readonly choice: SecondReaderChoice | undefined }) {
  const { second } = opinionMessages[usePageContext().language];
  if (!choice?.namings) return null;

  return (
    <Form form={choice.form} class="card">
      <SecondReaderField {...choice} />
      <NamingLog namings={choice.namings} />
      {choice.hasChoices && (
        <div class="acts">
          <Button kind="secondary" name="step" value="second">
            {second.replace}
          </Button>
        </div>
      )}
    </Form>
  );
}

export function NamingLog({ namings }: { readonly namings: readonly Naming[] }) {
  const { language } = usePageContext();
  const { second } = opinionMessages[language];
  return (
    <>
      {namings.map(({ name, namedBy, at }) => (
        <p class="facts">{second.named(namedBy, name, formatDateTime(at, language))}</p>
      ))}
    </>
  );
}
