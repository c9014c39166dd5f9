import type { Option } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { decisionSigningCapacities } from "#schemas/catalogue/documents/signing-capacities.ts";
import type { LocalDate, Language } from "#schemas/primitives.ts";
import type { Person, PersonRole, RoleName, SeatHolder } from "#schemas/registry/registry.ts";
import { canBeHandedOver } from "#schemas/rules/registry/seat-log.rules.ts";
import { dayBefore } from "#schemas/values/dates.ts";
import { isPlaceholderAddress } from "#schemas/values/vacated-address.ts";
import { mailboxField } from "../../people/pass-mailbox.rules.ts";
import { reasonField } from "../../reason-field.rules.ts";
import { registryMessages } from "../../registry.messages.ts";
import { holderPhoneField } from "../appoint/appoint.rules.ts";
import { isNamedOtherwise } from "../ineligibility.rules.ts";
import { describeTermLimit } from "../term.messages.ts";

/** Returns whether the role's holder signs decisions, in their own name or on another's behalf. */
const isSigningRole = (role: RoleName): boolean => role === "chairman";

/** Names repeat, so the address says who is meant. */
export function toHolderOption({ person, role }: SeatHolder, language: Language): Option {
  const address = isPlaceholderAddress(person.email) ? undefined : person.email;
  const hints = [address, describeTermLimit(role, language)].filter((hint) => hint !== undefined);
  return { value: person.id, label: person.name, hint: hints.length > 0 ? hints.join(" · ") : undefined };
}

export const listOutgoingHolders = (holders: readonly SeatHolder[]): SeatHolder[] =>
  holders.filter(({ role }) => canBeHandedOver(role));

/** The form that names the outgoing holder and the successor. With `leaver`, it asks to pass on her mailbox. */
export function handOverForm(
  language: Language,
  role: RoleName,
  holders: readonly SeatHolder[],
  needsReason: boolean,
  leaver?: Person,
) {
  const { handOver: messages, signing } = registryMessages[language];
  return defineForm(
    language,
    {
      from: field.oneOf(listOutgoingHolders(holders), (holder) => toHolderOption(holder, language), {
        label: messages.from,
        error: messages.errors.from,
      }),
      name: field.personName({
        label: messages.name,
        hint: messages.nameHint,
        error: messages.errors.name,
        maxChars: 120,
        autocomplete: "off",
      }),
      email: field.email({
        label: messages.email,
        hint: messages.emailHint,
        error: messages.errors.email,
        autocomplete: "off",
      }),
      consent: mailboxField(language, leaver),
      phone: holderPhoneField(language),
      signsAs: field.when(
        isSigningRole(role),
        field.choice({
          label: messages.signsAs,
          error: messages.errors.signsAs,
          options: decisionSigningCapacities.map((value) => ({ value, ...signing[value] })),
        }),
      ),
      reason: field.when(
        needsReason,
        reasonField({ label: messages.reason, hint: messages.reasonHint, error: messages.errors.reason }),
      ),
    },
    ({ name = "", email }) => {
      const holder = holders.find(
        ({ person }) => person.email.toLowerCase() === email && !isNamedOtherwise(person, name),
      );
      return { email: holder && messages.errors[holder.role.isStandIn ? "standsIn" : "same"] };
    },
  );
}

/** Returns the successor's term in a seat, starting on `from`, with their signing capacity and who appointed them. */
export const successorTerm = (
  { role, organisationId }: PersonRole,
  next: Pick<PersonRole, "personId" | "signsAs" | "givenBy">,
  from: LocalDate,
): PersonRole => ({
  role,
  organisationId,
  from,
  personId: next.personId,
  ...(next.signsAs !== undefined && { signsAs: next.signsAs }),
  ...(next.givenBy !== undefined && { givenBy: next.givenBy }),
});

/** Returns a copy of a term in a seat that ends on the day before `day`. */
export const termEndingBefore = (holding: PersonRole, day: LocalDate): PersonRole => ({
  ...holding,
  until: dayBefore(day),
});
