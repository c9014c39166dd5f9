import { nationalAllianceId } from "../../../../schemas/catalogue/national-alliance.ts";
import type { Language } from "../../../../schemas/primitives.ts";
import type { Organisation, RoleName } from "../../../../schemas/registry/registry.ts";
import { field } from "../../../platform/forms/field.rules.ts";
import { defineForm } from "../../../platform/forms/form.rules.ts";
import { isEditableOrganisation } from "../../organisations/organisation.rules.ts";
import { registryMessages } from "../../registry.messages.ts";
import { appointMessages } from "./appoint.messages.ts";

/**
 * Returns the roles that can be assigned at an organisation. Non-administrators can only appoint a
 * cooperative's officer.
 */
export const assignableRoles = (
  { id, kind }: Pick<Organisation, "id" | "kind">,
  isAdministrator: boolean,
): readonly RoleName[] => {
  if (!isAdministrator) return isEditableOrganisation({ kind }) ? ["officer"] : [];
  if (id === nationalAllianceId)
    return ["desk", "council-member", "council-chair", "chairman", "administrator", "officer"];
  return kind === "provincial-alliance" ? ["reviewer", "cluster-voter", "officer"] : ["officer"];
};

/** The form that gives one person one or more of the assignable roles. */
export const appointForm = (language: Language, roles: readonly RoleName[]) => {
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
    name: field.line({
      label: messages.name,
      hint: messages.nameHint,
      error: messages.errors.name,
      maxChars: 120,
      autocomplete: "off",
    }),
    email: field.email({ label: messages.email, hint: messages.emailHint, autocomplete: "off" }),
    reason: field.optional(field.note({ label: messages.reason, hint: messages.reasonHint, maxChars: 500 })),
  });
};
