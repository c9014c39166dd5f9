import type { Child } from "hono/jsx";
import type { Option } from "../../forms/field-types.rules.ts";
import { FoldedList } from "../folded-list.tsx";
import {
  fieldAriaAttributes,
  fieldErrorMessage,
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
    /** Extra fields shown under this option while it is selected. Needs no script. */
    readonly more?: Child;
  }[];
  readonly value?: string | undefined;
  /** What the question is about, if that is too long for its hint. */
  readonly subjects?: Child;
  /** Lays out options in a row if they fit. For two to four short options. */
  readonly inline?: boolean;
  /** The browser asks for a choice before it submits the form. */
  readonly required?: boolean;
};

/** A group of radio buttons. The first one carries the group's id, which the error summary links to. */
export const RadioGroup = ({ options, value, subjects, inline = false, required, ...field }: Props) => (
  <fieldset
    class={fieldErrorMessage(field) === undefined ? "field" : "field wrong"}
    {...fieldAriaAttributes(field)}
    aria-invalid={undefined}
  >
    <legend>
      <LabelText {...field} />
    </legend>
    <FieldHint {...field} />
    <FieldMessage {...field} />
    {subjects}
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
    /** Details about the option. May contain links. */
    readonly hint?: Child;
    readonly fold?: Option["fold"];
  }[];
  readonly values: readonly string[];
  /** Lays out short options in rows. */
  readonly inline?: boolean;
};

/** A group of checkboxes. The first one carries the group's id, which the error summary links to. */
export function CheckboxGroup({ options, values, inline = false, ...field }: CheckboxGroupProps) {
  // A list of names can be long, so its options are plain rows instead of boxes.
  const isNameList = options[0]?.fold !== undefined;
  const boxClass = inline ? "choices inline" : "choices";
  const render = (part: typeof options) => (
    <div class={isNameList ? "name-choices" : boxClass}>
      {part.map(({ value, label, hint }) => {
        const id = value === options[0]?.value ? field.name : `${field.name}-${value.replaceAll(/\s/gu, "_")}`;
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
  );
  return (
    <fieldset
      class={fieldErrorMessage(field) === undefined ? "field" : "field wrong"}
      {...fieldAriaAttributes(field)}
      aria-invalid={undefined}
    >
      <legend>
        <LabelText {...field} />
      </legend>
      <FieldHint {...field} />
      <FieldMessage {...field} />
      {isNameList ? (
        <FoldedList
          items={options}
          countBy={({ fold }) => fold?.total ?? ""}
          groupBy={({ fold }) => fold?.group ?? ""}
          isException={({ value }) => !values.includes(value)}
          isOpen={(option) => option === options[0] && fieldErrorMessage(field) !== undefined}
          render={render}
        />
      ) : (
        render(options)
      )}
    </fieldset>
  );
}
