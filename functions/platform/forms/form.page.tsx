import type { Child } from "hono/jsx";
import { type Language, LocalDate } from "#schemas/primitives.ts";
import { convertLegacyFont } from "#schemas/values/legacy-fonts.ts";
import { SubmitScope } from "../components/forms/button.tsx";
import { CheckboxGroup, RadioGroup } from "../components/forms/choices.tsx";
import {
  CheckboxField,
  CsrfField,
  ErrorSummary,
  SelectField,
  TextArea,
  TextField,
} from "../components/forms/field.tsx";
import { Notice } from "../components/notice.tsx";
import { SummaryList } from "../components/summary-list.tsx";
import { usePageContext } from "../components/use-page-context.ts";
import { keepListFilter } from "../pure/list-filter.ts";
import { pagePathname } from "../pure/page-context.ts";
import { type FieldChange, versionFieldName } from "./concurrent-edit.rules.ts";
import { formMessages } from "./form.messages.ts";
import type { Fields, FormState } from "./form.rules.ts";
import { formatDateForInput } from "./typed-values.rules.ts";

type StateProps = { readonly form: FormState };

type FormProps = StateProps & {
  /** For a button that stands outside the form. */
  readonly id?: string;
  /** The default is the page's own path. */
  readonly action?: string;
  readonly class?: string;
  /** Includes radio buttons and checkboxes in the draft. A consent box and a verdict named `answer` stay out. */
  readonly draftChoices?: boolean;
  /** With `off`, neither the browser nor the draft script keeps what was typed. */
  readonly autocomplete?: "off";
  readonly children?: Child;
};

/** A form that posts, with its CSRF token and version. The children are its fields and buttons. */
export function Form({
  id,
  form,
  action: givenAction,
  class: className,
  draftChoices = false,
  autocomplete,
  children,
}: FormProps) {
  const pageContext = usePageContext();
  const action = keepListFilter(givenAction ?? pagePathname(pageContext), pageContext);
  return (
    <form
      id={id}
      method="post"
      action={action}
      class={className}
      autocomplete={autocomplete}
      data-draft-choices={draftChoices ? "" : undefined}
    >
      <CsrfField />
      <VersionField form={form} />
      <SubmitScope action={action}>{children}</SubmitScope>
    </form>
  );
}

/** The hidden field with which a form that edits stored values detects a concurrent edit. */
export const VersionField = ({ form: { version } }: StateProps) =>
  version === undefined ? null : <input type="hidden" name={versionFieldName} value={version} />;

type FormFieldsProps<F extends Fields> = {
  readonly form: FormState<F>;
  readonly names?: readonly (keyof F & string)[];
};

/** Renders the named fields, or all fields in the order of their declaration. */
export const FormFields = <F extends Fields>({ form, names }: FormFieldsProps<F>) => (
  <>
    {(names ?? Object.keys(form.fields)).map((name) => (
      <FormField form={form} name={name} />
    ))}
  </>
);

type FormFieldProps<F extends Fields> = {
  readonly form: FormState<F>;
  readonly name: keyof F & string;
  /** For a choice: fields shown under an option while it is selected, by the option's value. */
  readonly more?: Readonly<Record<string, Child>>;
  /** For a choice or checkboxes: options that are not offered, which the handler refuses with its own reason. */
  readonly omit?: readonly string[];
};

/** Renders one field with its input, its error and the value as it was understood. */
export function FormField<F extends Fields>({ form, name, more, omit = [] }: FormFieldProps<F>) {
  const { language, input, errors } = form;
  const fields: Fields = form.fields;
  const definition = fields[name];
  if (!definition) throw new Error(`The form has no field ${name}`);

  const { control } = definition;
  const { label, hint, optional } = control;
  const props = { name, label, hint, optional, errors };
  const value = convertLegacyFont(input.get(name) ?? "");
  const result = definition.read(input, name, language);
  const understood = "error" in result ? undefined : result.understood;
  const offered = "options" in control ? control.options.filter((option) => !omit.includes(option.value)) : [];

  switch (control.kind) {
    case "omitted":
      return null;
    case "text":
      return <TextField {...control} {...props} value={value} understood={understood} />;
    case "prose":
      return <TextArea {...control} {...props} value={value} />;
    case "date":
      return (
        <TextField
          {...props}
          hint={withDateFormat(hint, language)}
          width="medium"
          value={LocalDate.safeParse(value).success ? formatDateForInput(value) : value}
          understood={understood}
        />
      );
    case "choice":
      return control.as === "select" ? (
        <SelectField {...props} value={value} options={[{ value: "", label: "–" }, ...offered]} />
      ) : (
        <RadioGroup
          {...props}
          value={value}
          inline={control.as === "inline"}
          required={control.required === true}
          options={offered.map((option) => ({ ...option, more: more?.[option.value] }))}
        />
      );
    case "checkboxes":
      return <CheckboxGroup {...props} options={offered} values={input.getAll(name)} />;
    case "checkbox":
      return <CheckboxField {...props} checked={value === "yes"} />;
    case "consent":
      return (
        <>
          {control.value === undefined && <input type="hidden" name="consentAsked" value="yes" />}
          <CheckboxField {...props} value={control.value ?? "yes"} checked={value === (control.value ?? "yes")} />
        </>
      );
  }
}

/** Adds the order of day and month to a hint that has no example of it. */
const withDateFormat = (hint = "", language: Language): string =>
  /\d\/\d+\/\d{4}/u.test(hint) ? hint : `${hint} ${formMessages[language].dateHint}`.trim();

/** Shows a form's errors, and both versions after a concurrent edit. Place it first on the page. */
export function FormProblems({ form }: StateProps) {
  const { language, errors, changes = [] } = form;
  const messages = formMessages[language];
  return (
    <>
      <ErrorSummary errors={errors} />
      {changes.length > 0 && (
        <Notice kind="warning" title={messages.conflictTitle}>
          <p>{messages.conflict}</p>
          {changes.map((change) => (
            <BothVersions form={form} change={change} />
          ))}
        </Notice>
      )}
    </>
  );
}

function BothVersions({ form, change }: StateProps & { readonly change: FieldChange }) {
  const messages = formMessages[form.language];
  const control = form.fields[change.field]?.control;
  const options = control && "options" in control ? control.options : [];
  const describe = (text: string): string =>
    control?.kind === "date" && LocalDate.safeParse(text).success
      ? formatDateForInput(text)
      : (options.find(({ value }) => value === text)?.label ?? text);
  const show = (texts: readonly string[]) => (
    <span class="as-typed">{texts.map(describe).join("\n") || messages.empty}</span>
  );
  return (
    <>
      <h3>
        <a href={`#${change.field}`}>{[control?.section, control?.label].filter(Boolean).join(" – ")}</a>
      </h3>
      <SummaryList
        rows={[
          { label: messages.saved, value: show(change.saved) },
          { label: messages.yours, value: change.yours ? show(change.yours) : messages.unchanged },
        ]}
      />
    </>
  );
}
