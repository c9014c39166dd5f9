import type { FieldDefinition } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { Line, type Language } from "#schemas/primitives.ts";
import type { JoinRequest } from "#schemas/registry/joining.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { matchUnits } from "../organisations/duplicate-unit.rules.ts";
import { registrationNumberField } from "../organisations/registration-number-field.rules.ts";
import { joinMessages } from "./join.messages.ts";

/** Paths of the join request form and of the page for entering its verification code. */
export const joinPaths = { form: routes.join(), code: routes.joinCode() } as const;

/** Hourly limit on join requests per province. Genuine requests arrive a few per day. */
export const maxJoinRequestsPerHour = 30;

/** Rejects URLs and email addresses, because this text comes from unauthenticated users and is emailed to officials. */
const plainName = {
  minChars: 3,
  schema: { safeParse: (text: string) => ({ success: !/:\/\/|www\.|@/iu.test(text) }) },
};

/** Stores a well-formed number as it was typed, even of no known plan, and any other as understood. */
const anyPhone = ({ control, read }: FieldDefinition<string>): FieldDefinition<string> => ({
  control,
  read: (input, name, language) => {
    const result = read(input, name, language);
    const text = Line.parse(input.get(name) ?? "");
    if (!/^\+?[\d ().-]{8,20}$/u.test(text)) return result;
    return "error" in result ? { value: text } : { ...result, value: text };
  },
});

/** The answer that a request corrects no earlier one. */
const correctsNone = "none";

/** The form by which a cooperative asks to join. `requested` are the units of a signed-in applicant's requests. */
export function joinForm(language: Language, provinces: readonly string[], requested: readonly Organisation[] = []) {
  const messages = joinMessages[language];
  const { errors } = messages;
  return defineForm(language, {
    corrects: field.optional(
      field.choice({
        label: messages.corrects,
        options: [
          ...requested.map(({ id, name }) => ({ value: id, label: messages.correctsUnit(name) })),
          { value: correctsNone, label: messages.correctsNone },
        ],
      }),
    ),
    unit: field.name({
      ...plainName,
      label: messages.unit,
      hint: messages.unitHint,
      error: errors.unit,
      maxChars: 200,
    }),
    registrationNumber: field.optional(
      registrationNumberField({
        label: messages.registrationNumber,
        hint: messages.registrationNumberHint,
        error: messages.errors.registrationNumber,
      }),
    ),
    province: field.choice({
      label: messages.province,
      error: errors.province,
      as: "select",
      options: provinces.map((value) => ({ value, label: value })),
    }),
    place: field.optional(
      field.name({
        ...plainName,
        label: messages.place,
        hint: messages.placeHint,
        error: errors.place,
        maxChars: 200,
      }),
    ),
    name: field.personName({
      ...plainName,
      label: messages.name,
      error: errors.name,
      maxChars: 120,
      autocomplete: "name",
    }),
    position: field.name({
      ...plainName,
      label: messages.position,
      hint: messages.positionHint,
      error: errors.position,
      maxChars: 120,
    }),
    email: field.email({
      label: messages.email,
      hint: messages.emailHint,
      error: errors.email,
      autocomplete: "email",
    }),
    phone: field.optional(
      anyPhone(
        field.phone({
          label: messages.phone,
          hint: messages.phoneHint,
          error: errors.phone,
          autocomplete: "tel",
        }),
      ),
    ),
  });
}

export const toJoinRequest = ({
  email: _email,
  corrects,
  registrationNumber = "",
  place = "",
  phone = "",
  ...required
}: ValuesOf<typeof joinForm>): JoinRequest => ({
  ...required,
  registrationNumber,
  place,
  phone,
  ...(corrects !== undefined && { corrects }),
});

/**
 * Finds the applicant's earlier request that a new one takes the place of. One that still waits is replaced only on her
 * word, or by a request for the same cooperative, because she may keep the books of several.
 */
export function findReplacedRequest(
  requested: readonly Organisation[],
  { corrects, unit: name, registrationNumber }: JoinRequest,
): Organisation | undefined {
  const named = requested.find(({ id }) => id === corrects);
  const same = requested.find((unit) => matchUnits(unit, { name, registrationNumber }) !== undefined);
  const refused = requested.find(({ joining }) => joining?.answer?.given === "refused");
  return named ?? same ?? (corrects === correctsNone ? undefined : refused);
}

/** Infers an organisation's kind (credit fund, union or cooperative) from the start of its Vietnamese name. */
export function inferOrganisationKind(name: string): Organisation["kind"] {
  if (/^quỹ tín dụng/iu.test(name)) return "credit-fund";
  return /^liên hiệp/iu.test(name) ? "cooperative-union" : "cooperative";
}
