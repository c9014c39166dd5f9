import type { Child } from "hono/jsx";
import {
  described,
  errorOf,
  FieldHint,
  FieldMessage,
  type FieldProps,
  LabelText,
} from "./field.tsx";

type Props = FieldProps & {
  readonly options: readonly {
    readonly value: string;
    readonly label: string;
    readonly hint?: string | undefined;
    /** Fields that belong to this choice, shown under it when it is made (no script needed). */
    readonly more?: Child;
  }[];
  readonly value?: string | undefined;
  /** Side by side where there is room: for two to four short answers. */
  readonly inline?: boolean;
  /** The browser asks for a choice before it submits the form. */
  readonly required?: boolean;
};

/** One of a few, all in sight. The first choice carries the group's id, where an error link lands. */
export const RadioGroup = ({ options, value, inline = false, required, ...field }: Props) => (
  <fieldset
    class={errorOf(field) === undefined ? "field" : "field wrong"}
    {...described(field)}
    aria-invalid={undefined}
  >
    <legend>
      <LabelText {...field} />
    </legend>
    <FieldHint {...field} />
    <FieldMessage {...field} />
    <div class={inline ? "choices inline" : "choices"}>
      {options.map((option, index) => {
        const id = index === 0 ? field.name : `${field.name}-${option.value}`;
        return (
          <div class="choice">
            <input
              type="radio"
              id={id}
              name={field.name}
              value={option.value}
              checked={option.value === value}
              required={required}
              aria-describedby={option.hint === undefined ? undefined : `${id}-about`}
            />
            <label for={id}>{option.label}</label>
            {option.hint !== undefined && (
              <p class="hint" id={`${id}-about`}>
                {option.hint}
              </p>
            )}
            {option.more !== undefined && <div class="more">{option.more}</div>}
          </div>
        );
      })}
    </div>
  </fieldset>
);

type CheckboxGroupProps = FieldProps & {
  readonly options: readonly {
    readonly value: string;
    readonly label: string;
    /** What is known of it; it may link to more. */
    readonly hint?: Child;
  }[];
  readonly values: readonly string[];
};

/** Several of many, all in sight. The first box carries the group's id, where an error link lands. */
export const CheckboxGroup = ({ options, values, ...field }: CheckboxGroupProps) => (
  <fieldset
    class={errorOf(field) === undefined ? "field" : "field wrong"}
    {...described(field)}
    aria-invalid={undefined}
  >
    <legend>
      <LabelText {...field} />
    </legend>
    <FieldHint {...field} />
    <FieldMessage {...field} />
    <div class="choices">
      {options.map(({ value, label, hint }, index) => {
        const id = index === 0 ? field.name : `${field.name}-${value}`;
        return (
          <div class="choice">
            <input
              type="checkbox"
              id={id}
              name={field.name}
              value={value}
              checked={values.includes(value)}
              aria-describedby={hint === undefined ? undefined : `${id}-about`}
            />
            <label for={id}>{label}</label>
            {hint !== undefined && (
              <p class="hint" id={`${id}-about`}>
                {hint}
              </p>
            )}
          </div>
        );
      })}
    </div>
  </fieldset>
);
