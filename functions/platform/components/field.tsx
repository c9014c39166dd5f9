import type { Child } from "hono/jsx";
import type { Language } from "../../../schemas/primitives.ts";
import type { Frame } from "../pure/page-context.ts";
import { kitWords } from "../messages/kit.messages.ts";
import { numberWords } from "../messages/numbers.messages.ts";

/** What is wrong with one field, in words for the person who filled it in. */
export type FieldError = { readonly field: string; readonly message: string };

/** What every field takes. `name` is also its id; give all fields the form's whole `errors`. */
export type FieldProps = {
  readonly language: Language;
  readonly name: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly errors?: readonly FieldError[] | undefined;
  readonly optional?: boolean | undefined;
};

/** The message for a field, if anything is wrong with it. */
export const errorOf = ({ errors, name }: Pick<FieldProps, "errors" | "name">) =>
  errors?.find(({ field }) => field === name)?.message;

/** The attributes by which a control is joined to its hint and its error. */
export const described = (field: FieldProps, understood = false) => {
  const error = errorOf(field);
  const by = [
    field.hint && `${field.name}-hint`,
    error && `${field.name}-error`,
    understood && `${field.name}-understood`,
  ].filter(Boolean);
  return {
    ...(by.length > 0 && { "aria-describedby": by.join(" ") }),
    ...(error !== undefined && { "aria-invalid": "true" as const }),
  };
};

/** The hint under a label. */
export const FieldHint = ({ name, hint }: FieldProps) =>
  hint === undefined ? null : (
    <p class="hint" id={`${name}-hint`}>
      {hint}
    </p>
  );

/** The message above a control that was filled in wrongly. */
export const FieldMessage = (field: FieldProps) => {
  const error = errorOf(field);
  return error === undefined ? null : (
    <p class="field-error" id={`${field.name}-error`}>
      <span class="hidden">{kitWords[field.language].errorPrefix} </span>
      {error}
    </p>
  );
};

/** The text of a label, with the word for optional fields. */
export const LabelText = ({ language, label, optional }: FieldProps) => (
  <>
    {label}
    {optional === true && <span class="optional"> {kitWords[language].optional}</span>}
  </>
);

/** A labelled control with its hint and its message; the control itself comes as a child. */
export const Field = ({ children, ...field }: FieldProps & { readonly children?: Child }) => (
  <div class={errorOf(field) === undefined ? "field" : "field wrong"}>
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
  /** How long an answer is expected to be; a year is `short`. */
  readonly width?: "short" | "medium" | "full";
  /** How the server read the value, shown below the control. */
  readonly understood?: string | undefined;
};

/** One line to type. What was typed stays when the form comes back with errors. */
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
      // A queried amount may need its unit, which a decimal keypad cannot type.
      inputmode={inputmode === "decimal" && errorOf(field) !== undefined ? undefined : inputmode}
      autocomplete={autocomplete}
      maxlength={maxlength}
      {...described(field, understood !== undefined)}
    />
    {understood !== undefined && (
      <p class="hint" id={`${field.name}-understood`}>
        {numberWords[field.language].understood(understood)}
      </p>
    )}
  </Field>
);

type TextAreaProps = FieldProps & {
  readonly value?: string | undefined;
  readonly rows?: number;
};

/** Several lines to type, as many as are pasted: `maxlength` would cut them without a word. */
export const TextArea = ({ value, rows = 6, ...field }: TextAreaProps) => (
  <Field {...field}>
    {/* The placeholder lets the stylesheet know an empty one. */}
    <textarea id={field.name} name={field.name} rows={rows} placeholder=" " {...described(field)}>
      {/* A parser drops one line end after the tag; this one saves the typed one. */ "\n"}
      {value ?? ""}
    </textarea>
  </Field>
);

type SelectFieldProps = FieldProps & {
  readonly options: readonly { readonly value: string; readonly label: string }[];
  readonly value?: string | undefined;
};

/** One of many. For five or fewer, use `RadioGroup`. */
export const SelectField = ({ options, value, ...field }: SelectFieldProps) => (
  <Field {...field}>
    <select id={field.name} name={field.name} {...described(field)}>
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
  /** The posted name, where several forms of a page share it and `name` is only the id. */
  readonly postedAs?: string;
};

/** Something to tick: posted as `value` (`yes` unless it says otherwise) or not at all. */
export const CheckboxField = ({
  value = "yes",
  checked = false,
  postedAs,
  ...field
}: CheckboxFieldProps) => (
  <div class={errorOf(field) === undefined ? "field" : "field wrong"}>
    <FieldMessage {...field} />
    <div class="choice">
      <input
        type="checkbox"
        id={field.name}
        name={postedAs ?? field.name}
        value={value}
        checked={checked}
        {...described(field)}
      />
      <label for={field.name}>{field.label}</label>
      <FieldHint {...field} />
    </div>
  </div>
);

type ErrorSummaryProps = {
  readonly language: Language;
  readonly errors?: readonly FieldError[] | undefined;
};

/** Everything to mend, each a link to its field; nothing when there is nothing. Put it first. */
export const ErrorSummary = ({ language, errors = [] }: ErrorSummaryProps) =>
  errors.length === 0 ? null : (
    <section class="notice problem" role="alert" tabindex={-1} id="errors" autofocus>
      <h2>{kitWords[language].errorsTitle}</h2>
      <ul>
        {errors.map(({ field, message }) => (
          <li>
            <a href={`#${field}`}>{message}</a>
          </li>
        ))}
      </ul>
    </section>
  );

/** Proves that the form was shown by us; every form that posts carries it. */
export const HiddenNonce = ({ frame }: { readonly frame: Frame }) => (
  <input type="hidden" name="nonce" value={frame.nonce} />
);
