import type { FieldDefinition, FieldResult } from "./field-types.rules.ts";

/** Allows a field to be empty. Its value is then undefined. */
export const optional = <Value>({ control, read }: FieldDefinition<Value>): FieldDefinition<Value | undefined> => ({
  control: { ...control, optional: true },
  read: (input, name, language) => {
    const result = read(input, name, language);
    return "error" in result && result.isEmpty === true ? { value: undefined } : result;
  },
});

/** Reads a field only if an option of another field is chosen. Otherwise it is undefined. */
export const onlyIf = <Value>(
  choiceName: string,
  option: string,
  { control, read }: FieldDefinition<Value>,
): FieldDefinition<Value | undefined> => ({
  control,
  read: (input, name, language) =>
    input.getAll(choiceName).includes(option) ? read(input, name, language) : { value: undefined },
});

/** Includes a field in some variants of a form. In the others it is neither shown nor read. */
export const when = <Value>(isAsked: boolean, definition: FieldDefinition<Value>): FieldDefinition<Value | undefined> =>
  isAsked
    ? definition
    : {
        control: { kind: "omitted", label: definition.control.label },
        read: () => ({ value: undefined }),
      };

/** Keeps a stored value if a request lacks its optional field altogether, which would otherwise clear it. */
export const ifAbsent = <Value>(value: Value, { control, read }: FieldDefinition<Value>): FieldDefinition<Value> => ({
  control,
  read: (input, name, language) => (input.has(name) ? read(input, name, language) : { value }),
});

/** Gives a value to an empty field, without labelling it optional. */
export const ifEmpty = <Value>(
  value: NoInfer<Value>,
  { control, read }: FieldDefinition<Value>,
): FieldDefinition<Value> => ({
  control,
  read: (input, name, language) => {
    const result = read(input, name, language);
    return "error" in result && result.isEmpty === true ? { value } : result;
  },
});

/** Converts a field's valid value to another, or refuses it. */
export const refine = <From, To>(
  { control, read }: FieldDefinition<From>,
  convert: (value: From) => FieldResult<To>,
): FieldDefinition<To> => ({
  control,
  read: (input, name, language) => {
    const result = read(input, name, language);
    return "error" in result ? result : convert(result.value);
  },
});
