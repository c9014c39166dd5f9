import { sameSitePath } from "#schemas/routes/same-site-path.ts";

/** A submission that was not acted on. Pages carry it in hidden fields; the server stores nothing. */
export type KeptInput = {
  /** The path that it was posted to. */
  readonly action: string;
  readonly fields: URLSearchParams;
};

const actionField = "keptAction";
const fieldPrefix = "kept:";

/** Returns the hidden fields that carry a submission through the sign-in forms. */
export const toCarriedFields = ({ action, fields }: KeptInput): URLSearchParams =>
  new URLSearchParams([
    [actionField, action],
    ...[...fields].map(([name, value]): [string, string] => [fieldPrefix + name, value]),
  ]);

/** Reads the submission that a sign-in form carries, if any. */
export const fromCarriedFields = (form: URLSearchParams): KeptInput | undefined =>
  form.has(actionField)
    ? {
        action: sameSitePath(form.get(actionField)),
        fields: new URLSearchParams(
          [...form]
            .filter(([name]) => name.startsWith(fieldPrefix))
            .map(([name, value]): [string, string] => [name.slice(fieldPrefix.length), value]),
        ),
      }
    : undefined;

const technicalName =
  /^(?:nonce|code|proof|challenge|shown|draftId|to|n|q|end|documents|keptAction|.*seen|.*version)$/iu;

/** Option values and ids are lower-case words, seats, constants or long tokens. */
const technicalValue = /^(?:[a-z][a-z\d-]*(?:@[a-z\d-]+)?|[A-Z]+_[A-Z_]+|[\w.-]{32,}|\s*)$/u;

export const isTypedText = (name: string, value: string): boolean =>
  !technicalName.test(name) && !technicalValue.test(value);

/** Picks the values of a submission that a person typed, to show them. */
export const listTypedTexts = (form: URLSearchParams): readonly string[] =>
  [...(fromCarriedFields(form)?.fields ?? form)]
    .filter(([name, value]) => isTypedText(name, value))
    .map(([, value]) => value);
