import { type Language, Line, type LocalDate, Prose } from "#schemas/primitives.ts";
import { formatLongDate } from "#schemas/values/dates.ts";
import { readPersonName } from "#schemas/values/person-name.ts";
import { explainMisreading } from "../messages/numbers.messages.ts";
import { unprintableError } from "../messages/unprintable.messages.ts";
import {
  formatFigure,
  normaliseNumberInput,
  type NumberField,
  parseNumber,
  isMisleading,
} from "../pure/number-input.ts";
import { checkbox, checkboxes, choice, consent, oneOf } from "./choice-fields.rules.ts";
import type { FieldDefinition, FieldResult, FieldTexts } from "./field-types.rules.ts";
import { ifAbsent, ifEmpty, onlyIf, optional, refine, when } from "./field-wrappers.rules.ts";
import { formMessages } from "./form.messages.ts";
import { formatPhone, hasPhoneExtension, readDate, readEmail, type Reading, readPhone } from "./typed-values.rules.ts";

type TextOptions = FieldTexts & {
  readonly minChars?: number;
  readonly maxChars: number;
  /** Refuses characters that a PDF cannot print. The default for a line, but not for prose. */
  readonly printed?: boolean;
  /** A zod schema that the cleaned text must also pass. */
  readonly schema?: { readonly safeParse: (text: string) => { readonly success: boolean } };
};

const readText =
  <Value>(
    { label, error }: FieldTexts,
    clean: (text: string) => string,
    read: (text: string, language: Language) => FieldResult<Value>,
  ): FieldDefinition<Value>["read"] =>
  (input, name, language) => {
    const text = clean(input.get(name) ?? "");
    return text === ""
      ? { error: error ?? formMessages[language].missing(label), isEmpty: true }
      : read(text, language);
  };

const toLine = (text: string): string => Line.parse(text);

const checkText =
  ({ label, error, minChars = 0, maxChars, schema, printed }: TextOptions) =>
  (text: string, language: Language): FieldResult<string> => {
    const messages = formMessages[language];
    if (text.length > maxChars) return { error: messages.tooLong(label, maxChars, text.length) };
    if (text.length < minChars) return { error: error ?? messages.tooShort(label, minChars) };
    const unprintable = printed === true ? unprintableError(text, language) : undefined;
    if (unprintable !== undefined) return { error: unprintable };
    return schema?.safeParse(text).success === false ? { error: error ?? messages.invalid(label) } : { value: text };
  };

type LineOptions = TextOptions & {
  readonly autocomplete?: string;
  readonly inputmode?: "numeric";
  readonly width?: "short" | "medium" | "full";
};

const line = (options: LineOptions): FieldDefinition<string> => ({
  control: { ...options, kind: "text" },
  read: readText(options, toLine, checkText({ printed: true, ...options })),
});

const nameLine = (options: LineOptions): FieldDefinition<string> => ({
  ...line(options),
  control: { ...options, kind: "text", isName: true },
});

const personName = (options: LineOptions): FieldDefinition<string> =>
  refine(nameLine(options), (text) => {
    const { name } = readPersonName(text);
    return { value: name, ...(name !== text && { understood: name }) };
  });

const prose = (options: TextOptions & { readonly rows?: number }): FieldDefinition<string> => ({
  control: { ...options, kind: "prose" },
  read: readText(options, (text) => Prose.parse(text), checkText(options)),
});

type NumberOptions = FieldTexts & {
  /** What the number measures. The default is a count. */
  readonly of?: NumberField;
  /** Shown after the number as it was understood. */
  readonly unit?: string;
  readonly min?: number;
  readonly max?: number;
  readonly width?: "short" | "medium";
};

function number(options: NumberOptions): FieldDefinition<number> {
  const { label, error, of = { kind: "count" }, unit = "", min, max } = options;
  const inputmode = of.kind === "count" || of.kind === "days" ? "numeric" : "decimal";
  return {
    control: { width: "short", ...options, kind: "text", inputmode },
    read: readText(options, normaliseNumberInput, (text, language) => {
      const messages = formMessages[language];
      const parsed = parseNumber(text, of);
      if (isMisleading(parsed)) return { error: explainMisreading(text, parsed, language) };
      if (parsed.kind !== "number") return { error: error ?? messages.number(label) };
      const { value } = parsed;
      if (min !== undefined && value < min)
        return { error: error ?? messages.atLeast(label, formatFigure(min, language)) };
      if (max !== undefined && value > max)
        return { error: error ?? messages.atMost(label, formatFigure(max, language)) };
      return { value, understood: `${formatFigure(value, language)} ${unit}`.trim() };
    }),
  };
}

const year = (options: FieldTexts): FieldDefinition<number> => ({
  control: { ...options, kind: "text", width: "short", inputmode: "numeric" },
  read: readText(options, toLine, (text, language) => {
    const value = Number(text.normalize("NFKC").replace(/^năm /iu, ""));
    return Number.isInteger(value) && value >= 2000 && value <= 2100
      ? { value }
      : { error: options.error ?? formMessages[language].year };
  }),
});

const explainReading = (
  reading: Exclude<Reading, { kind: "value" }>,
  text: string,
  language: Language,
  invalid: string,
): { readonly error: string } => ({
  error: reading.kind === "ambiguous" ? formMessages[language].didYouMean(text, reading.readings) : invalid,
});

const date = (
  options: FieldTexts & { readonly min?: LocalDate; readonly max?: LocalDate },
): FieldDefinition<LocalDate> => ({
  control: { ...options, kind: "date" },
  read: readText(options, toLine, (text, language) => {
    const { label, error, min, max } = options;
    const messages = formMessages[language];
    const reading = readDate(text);
    if (reading.kind !== "value") return explainReading(reading, text, language, messages.date(label));
    const { value } = reading;
    if (min !== undefined && value < min)
      return { error: error ?? messages.notBefore(label, formatLongDate(min, language)) };
    if (max !== undefined && value > max)
      return { error: error ?? messages.notAfter(label, formatLongDate(max, language)) };
    return { value, understood: formatLongDate(value, language) };
  }),
});

type ContactOptions = FieldTexts & { readonly autocomplete?: string };

const email = (options: ContactOptions): FieldDefinition<string> => ({
  // With `type="email"` the browser would refuse `Hoa <hoa@htx.vn>` before it could be read.
  control: { ...options, kind: "text", inputmode: "email" },
  read: readText(options, toLine, (text, language) => {
    const reading = readEmail(text);
    if (reading.kind !== "value")
      return explainReading(reading, text, language, options.error ?? formMessages[language].email);
    return { value: reading.value, ...(reading.value !== text && { understood: reading.value }) };
  }),
});

const phone = (options: ContactOptions): FieldDefinition<string> => ({
  control: { ...options, kind: "text", inputmode: "tel", width: "medium" },
  read: readText(options, toLine, (text, language) => {
    const reading = readPhone(text);
    if (reading.kind === "value") return { value: reading.value, understood: formatPhone(reading.value) };
    if (hasPhoneExtension(text)) return { error: formMessages[language].phoneExtension };
    return explainReading(reading, text, language, options.error ?? formMessages[language].phone);
  }),
});

/** The kinds of field of `defineForm`. Each is required unless it is wrapped in `optional`. */
export const field = {
  /** One line of text. */
  line,
  /** One line for a log or an email, such as a reason. No PDF prints it. */
  note: (options: LineOptions) => line({ ...options, printed: false }),
  /** A name or a post. The form refuses a new one that a wrong encoding damaged. */
  name: nameLine,
  /** A person's name, without titles. A field that corrects a spelling is a `name`. */
  personName,
  /** Text with line breaks. */
  prose,
  /** A number as people type it: `1.200`, `3,2 tỷ`. */
  number,
  /** A year from 2000 to 2100. */
  year,
  /** A calendar date, typed day first. */
  date,
  /** An email address, in lower case. */
  email,
  /** A phone number, as digits. */
  phone,
  /** One of several options, with none preselected. */
  choice,
  /** A choice between records. Its value is the record, so the handler need not look it up. */
  oneOf,
  /** At least one of several options. */
  checkboxes,
  /** A yes-or-no setting. */
  checkbox,
  /**
   * A box that must be ticked. With `value` it posts `name=value`, such as `action=sign`. Without, name it `consent`:
   * clients that were not served the box need not send it.
   */
  consent,
  optional,
  onlyIf,
  when,
  ifAbsent,
  ifEmpty,
  refine,
} as const;
