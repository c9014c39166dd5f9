import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Organisation, Person, PersonRole, RoleName } from "#schemas/registry/registry.ts";
import { isEditableOrganisation } from "../../organisations/organisation.rules.ts";
import { mailboxField } from "../../people/pass-mailbox.rules.ts";
import { registryMessages } from "../../registry.messages.ts";
import { ineligibilityMessages } from "../ineligibility.messages.ts";
import { findRoleIneligibility, type RoleIneligibility } from "../ineligibility.rules.ts";
import { appointMessages } from "./appoint.messages.ts";

/**
 * Returns the roles that can be assigned at an organisation. Non-administrators can only appoint a cooperative's
 * officer.
 */
export function assignableRoles(
  { id, kind }: Pick<Organisation, "id" | "kind">,
  isAdministrator: boolean,
): readonly RoleName[] {
  if (!isAdministrator) return isEditableOrganisation({ kind }) ? ["officer"] : [];
  if (id === nationalAllianceId)
    return ["desk", "council-member", "council-chair", "chairman", "administrator", "officer"];
  return kind === "provincial-alliance" ? ["reviewer", "cluster-voter", "officer"] : ["officer"];
}

type Request = { readonly name: string; readonly organisation: Organisation; readonly roles: readonly RoleName[] };

export type AppointmentRefusal = RoleIneligibility | { readonly reason: "voter-exists" };

/**
 * Returns the roles that an appointment would add, or why it is refused. `terms` are today's terms of the person and at
 * the organisation. A term with a last day, such as a stand-in's, is not the seat for good.
 */
export function checkAppointment(
  person: Person,
  request: Request,
  terms: readonly PersonRole[],
): { readonly newRoles: readonly RoleName[]; readonly refusal: AppointmentRefusal | undefined } {
  const isOwn = ({ personId }: PersonRole) => personId === person.id;
  const here = terms.filter(({ organisationId }) => organisationId === request.organisation.id);
  const newRoles = request.roles.filter(
    (role) => !here.some((term) => isOwn(term) && term.role === role && term.until === undefined),
  );
  // An alliance has one vote in its cluster.
  const isSecondVoter =
    newRoles.includes("cluster-voter") && here.some((term) => term.role === "cluster-voter" && !isOwn(term));
  const unfit = findRoleIneligibility(person, request.name, terms.filter(isOwn), request);
  return { newRoles, refusal: unfit ?? (isSecondVoter ? { reason: "voter-exists" } : undefined) };
}

export function describeAppointmentRefusal(
  refusal: AppointmentRefusal,
  language: Language,
): { readonly field: "email" | "role"; readonly message: string } {
  return refusal.reason === "voter-exists"
    ? { field: "role", message: appointMessages[language].errors.held }
    : { field: "email", message: ineligibilityMessages[language][refusal.reason](refusal.name) };
}

/** The form that gives one person one or more of the assignable roles. With `leaver`, it asks to pass on her mailbox. */
export function appointForm(language: Language, roles: readonly RoleName[], leaver?: Person) {
  const messages = appointMessages[language];
  return defineForm(language, {
    role: field.checkboxes({
      label: messages.role,
      hint: roles.length > 1 ? messages.roleHint : undefined,
      error: messages.errors.role,
      options: roles.map((value) => ({
        value,
        label: registryMessages[language].roleNames[value],
      })),
    }),
    name: field.personName({
      label: messages.name,
      hint: messages.nameHint,
      error: messages.errors.name,
      maxChars: 120,
      autocomplete: "off",
    }),
    email: field.email({ label: messages.email, hint: messages.emailHint, autocomplete: "off" }),
    consent: mailboxField(language, leaver),
    phone: holderPhoneField(language),
    reason: field.optional(field.note({ label: messages.reason, hint: messages.reasonHint, maxChars: 500 })),
  });
}

/** The optional phone number of somebody who is given a seat. */
export function holderPhoneField(language: Language) {
  const { phone: label, phoneHint: hint } = appointMessages[language];
  return field.optional(field.phone({ label, hint, autocomplete: "off" }));
}
