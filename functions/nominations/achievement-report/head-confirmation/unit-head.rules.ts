import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { mayBeSamePerson } from "#schemas/rules/registry/same-person.rules.ts";
import { reportMessages } from "../../letters/report.messages.ts";

/**
 * The form that names the head of a unit. An officer may not name themselves as another person, and a unit that is not
 * yet confirmed may not email others.
 */
export function unitHeadForm(
  language: Language,
  officer: Pick<Person, "email" | "name">,
  unit: Pick<Organisation, "joining" | "name">,
) {
  const { errors, ...messages } = reportMessages[language];
  return defineForm(
    language,
    {
      who: field.choice({
        label: messages.who(unit.name),
        error: errors.who,
        options: [
          { value: "me", label: messages.me },
          { value: "other", label: messages.other },
        ],
      }),
      headName: field.onlyIf(
        "who",
        "other",
        field.personName({ label: messages.name, error: errors.name, maxChars: 120 }),
      ),
      headEmail: field.onlyIf(
        "who",
        "other",
        field.email({ label: messages.email, hint: messages.emailHint, error: errors.email }),
      ),
    },
    ({ who, headName: name, headEmail: email }) => ({
      who: who === "other" && !isListedOrganisation(unit) && errors.unlisted,
      headEmail: name !== undefined && email !== undefined && mayBeSamePerson({ name, email }, officer) && errors.own,
    }),
  );
}
