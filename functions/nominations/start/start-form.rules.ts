import type { FieldDefinition } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type ValuesOf } from "#functions/platform/forms/form.rules.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { namesTeam, readPersonName } from "#schemas/values/person-name.ts";
import { startMessages } from "../eligibility/start.messages.ts";
import { firstOfName } from "./identify-nominee.rules.ts";

const maxChars = 200;

/** The form that names the nominee of a new nomination. */
export function startForm(
  language: Language,
  organisations: readonly Pick<Organisation, "kind" | "name">[],
  /** The marks of the known namesakes of the name that was entered. */
  namesakes: readonly string[] = [],
) {
  const messages = startMessages[language];
  const unitName = organisations.length === 1 ? organisations[0]?.name : undefined;
  const error = messages.nameMissing;
  return defineForm(language, {
    who: field.choice({
      label: messages.who,
      error: messages.chooseWho,
      options: [
        { value: "unit", label: messages.wholeUnit(unitName) },
        { value: "team", label: messages.team },
        { value: "person", label: messages.person },
      ],
    }),
    teamName: field.onlyIf(
      "who",
      "team",
      field.name({ label: messages.teamName, hint: messages.teamHint, error: messages.teamNameMissing, maxChars }),
    ),
    personName: field.onlyIf(
      "who",
      "person",
      field.refine(field.name({ label: messages.personName, hint: messages.personHint, error, maxChars }), (name) =>
        namesTeam(name) ? { error: messages.notAPerson } : { value: name },
      ),
    ),
    salutation: field.onlyIf("who", "person", salutationField(language)),
    position: field.onlyIf(
      "who",
      "person",
      field.name({
        label: messages.position,
        hint: messages.positionHint(organisations.some(({ kind }) => kind === "provincial-alliance")),
        error: messages.positionMissing,
        maxChars,
      }),
    ),
    anotherPerson: field.checkbox({
      label: messages.anotherPerson,
      hint: messages.anotherPersonHint,
    }),
    whichPerson: field.when(
      namesakes.length > 0,
      field.choice({
        label: messages.whichPerson,
        options: [
          { value: firstOfName, label: messages.firstOfName },
          ...namesakes.map((mark) => ({ value: mark, label: messages.namesake(mark) })),
        ],
      }),
    ),
  });
}

export function salutationField(
  language: Language,
  texts: { readonly label?: string; readonly hint?: string } = {},
): FieldDefinition<Nominee["salutation"]> {
  const messages = startMessages[language];
  return field.optional(
    field.choice({
      label: messages.salutation,
      ...texts,
      as: "inline",
      options: [
        { value: "Ông", label: messages.mr },
        { value: "Bà", label: messages.ms },
      ],
    }),
  );
}

export const toNominee = (
  { teamName, personName, position = "", salutation }: ValuesOf<typeof startForm>,
  owner: Pick<Organisation, "name">,
): Omit<Nominee, "namesake" | "organisationId"> =>
  personName === undefined
    ? { kind: "collective", name: teamName ?? owner.name }
    : { kind: "individual", ...readPersonName(personName), position, ...(salutation && { salutation }) };
