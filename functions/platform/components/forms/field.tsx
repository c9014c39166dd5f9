import type { Child } from "hono/jsx";
import { numberMessages } from "../../messages/numbers.messages.ts";
import { uiMessages } from "../../messages/ui.messages.ts";
import { usePageContext } from "../use-page-context.ts";

export type FieldError = { readonly field: string; readonly message: string };

/**
 * Props shared by all form fields. `name` is also the element id. Pass the form's full `errors` list to every field.
 */
export type FieldProps = {
  readonly name: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly errors?: readonly FieldError[] | undefined;
  readonly optional?: boolean | undefined;
};

/** Returns a field's validation message, if it has one. */
export const fieldErrorMessage = ({ errors, name }: Pick<FieldProps, "errors" | "name">) =>
  errors?.find(({ field }) => field === name)?.message;

/** Returns the ARIA attributes that link a control to its hint, error message and parsed value. */
export function fieldAriaAttributes(field: FieldProps, hasParsedValue = false) {
  const error = fieldErrorMessage(field);
  const describedBy = [
    field.hint && `${field.name}-hint`,
    error && `${field.name}-error`,
    hasParsedValue && `${field.name}-understood`,
  ].filter(Boolean);
  return {
    ...(describedBy.length > 0 && { "aria-describedby": describedBy.join(" ") }),
    ...(error !== undefined && { "aria-invalid": "true" as const }),
  };
}

export const FieldHint = ({ name, hint }: FieldProps) =>
  hint === undefined ? null : (
    <p class="hint" id={`${name}-hint`}>
      {hint}
    </p>
  );

/** The validation message above an invalid control. */
export function FieldMessage(field: FieldProps) {
  const error = fieldErrorMessage(field);
  return error === undefined ? null : (
    <p class="field-error" id={`${field.name}-error`}>
      <span class="hidden">{uiMessages[usePageContext().language].errorPrefix} </span>
      {error}
    </p>
  );
}

/** A label's text, followed by "(optional)" for an optional field. */
export function LabelText({ label, optional }: FieldProps) {
  const { language } = usePageContext();
  return (
    <>
      {label}
      {optional === true && <span class="optional"> {uiMessages[language].optional}</span>}
    </>
  );
}

/** Wraps a control, passed as the child, with its label, hint and validation message. */
export const Field = ({ children, ...field }: FieldProps & { readonly children?: Child }) => (
  <div class={fieldErrorMessage(field) === undefined ? "field" : "field wrong"}>
    <label for={field.name}>
      <LabelText {...field} />
    </label>
    <FieldHint {...field} />
    <FieldMessage {...field} />
    {children}
  </div>
);

type Props = FieldProps & {
  readonly value?: string | undefined;
  readonly type?: "text" | "email" | "search" | "tel" | "date" | "number";
  readonly inputmode?: "numeric" | "decimal" | "email" | "tel";
  readonly autocomplete?: string;
  readonly maxlength?: number;
  /** The expected length of the input. A year is `short`. */
  readonly width?: "short" | "medium" | "full";
  /** The value as the server parsed it, shown below the control. */
  readonly understood?: string | undefined;
};

/** A single-line text input. Pass `value` to preserve the input when the form is shown again with errors. */
export const TextField = ({
  value,
  type = "text",
  width = "full",
  inputmode,
  autocomplete,
  maxlength,
  understood,
  ...field
}: Props) => (
  <Field {...field}>
    <input
      class={`w-${width}`}
      id={field.name}
      name={field.name}
      type={type}
      value={value ?? ""}
      // Correcting an amount may require a unit, which a decimal keypad cannot enter.
      inputmode={inputmode === "decimal" && fieldErrorMessage(field) !== undefined ? undefined : inputmode}
      autocomplete={autocomplete}
      maxlength={maxlength}
      {...fieldAriaAttributes(field, understood !== undefined)}
    />
    {understood !== undefined && <UnderstoodHint name={field.name} figure={understood} />}
  </Field>
);

const UnderstoodHint = ({ name, figure }: { readonly name: string; readonly figure: string }) => (
  <p class="hint" id={`${name}-understood`}>
    {numberMessages[usePageContext().language].understood(figure)}
  </p>
);

type TextAreaProps = FieldProps & {
  readonly value?: string | undefined;
  readonly rows?: number;
};

/** A multi-line text input. It has no `maxlength`, which would silently truncate pasted text. */
export const TextArea = ({ value, rows = 6, ...field }: TextAreaProps) => (
  <Field {...field}>
    {/* The placeholder lets the stylesheet detect an empty textarea. */}
    <textarea id={field.name} name={field.name} rows={rows} placeholder=" " {...fieldAriaAttributes(field)}>
      {/* HTML parsers drop the first newline after the tag, so this one protects the user's. */ "\n"}
      {value ?? ""}
    </textarea>
  </Field>
);

type SelectFieldProps = FieldProps & {
  readonly options: readonly { readonly value: string; readonly label: string }[];
  readonly value?: string | undefined;
};

/** A drop-down list. For five or fewer options, use `RadioGroup`. */
export const SelectField = ({ options, value, ...field }: SelectFieldProps) => (
  <Field {...field}>
    <select id={field.name} name={field.name} {...fieldAriaAttributes(field)}>
      {options.map((option) => (
        <option value={option.value} selected={option.value === value}>
          {option.label}
        </option>
      ))}
    </select>
  </Field>
);

type CheckboxFieldProps = FieldProps & {
  readonly value?: string;
  readonly checked?: boolean;
};

/** A single checkbox. Posts `value` (default `yes`) when ticked, and nothing otherwise. */
export const CheckboxField = ({ value = "yes", checked = false, ...field }: CheckboxFieldProps) => (
  <div class={fieldErrorMessage(field) === undefined ? "field" : "field wrong"}>
    <FieldMessage {...field} />
    <div class="choice">
      <input
        type="checkbox"
        id={field.name}
        name={field.name}
        value={value}
        checked={checked}
        {...fieldAriaAttributes(field)}
      />
      <label for={field.name}>{field.label}</label>
      <FieldHint {...field} />
    </div>
  </div>
);

type ErrorSummaryProps = {
  readonly errors?: readonly FieldError[] | undefined;
};

/**
 * Lists a form's validation errors, each linked to its field. Renders nothing without errors. Place it first on the
 * page.
 */
export function ErrorSummary({ errors = [] }: ErrorSummaryProps) {
  const { language } = usePageContext();
  return errors.length === 0 ? null : (
    <section class="notice problem" role="alert" tabindex={-1} id="errors" autofocus>
      <h2>{uiMessages[language].errorsTitle}</h2>
      <ul>
        {errors.map(({ field, message }) => (
          <li>
            <a href={`#${field}`}>{message}</a>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The hidden CSRF token field. Every form that posts must include it. */
export function CsrfField() {
  const { csrfToken } = usePageContext();
  return <input type="hidden" name="nonce" value={csrfToken} />;
}
