import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { LocalDate, Language } from "#schemas/primitives.ts";
import type { PersonRole, RoleName, SeatHolder } from "#schemas/registry/registry.ts";
import { dayBefore } from "#schemas/values/dates.ts";
import { reasonField } from "../../reason-field.rules.ts";
import { toHolderOption } from "../hand-over/hand-over.rules.ts";
import { endRoleMessages } from "./end-role.messages.ts";

const maxNoticeMs = 366 * 86_400_000;

/** The form that ends a role. For an immediate departure, the last day is yesterday. */
export function endRoleForm(language: Language, holders: readonly SeatHolder[], today: LocalDate) {
  const messages = endRoleMessages[language];
  return defineForm(
    language,
    {
      from: field.oneOf(holders, (holder) => toHolderOption(holder, language), {
        label: messages.from,
        error: messages.errors.from,
      }),
      until: field.date({ label: messages.until, hint: messages.untilHint }),
      reason: reasonField({
        label: messages.reason,
        hint: messages.reasonHint,
        error: messages.errors.reason,
      }),
    },
    ({ until = today }) => ({
      until: (until < dayBefore(today) || Date.parse(until) - Date.parse(today) > maxNoticeMs) && messages.errors.until,
    }),
  );
}

/**
 * Returns the vacancy left when one holder of `role` leaves without a successor: the role itself if they were its only
 * holder, or `council` if the council becomes too small for a secret ballot.
 */
export function vacancyAfterLeaving(
  role: RoleName,
  organisationHolders: readonly { readonly role: Pick<PersonRole, "role"> }[],
): RoleName | "council" | undefined {
  const countHolders = (...roles: readonly RoleName[]) =>
    organisationHolders.filter((entry) => roles.includes(entry.role.role)).length;
  if (countHolders(role) <= 1) return role;
  const council = ["council-chair", "council-member"] as const;
  const isCouncilTooSmall = countHolders(...council) <= sessionRules.minVotersForSecrecy;
  return isCouncilTooSmall && council.some((entry) => entry === role) ? "council" : undefined;
}

const stageRoles = ["officer", "reviewer", "cluster-voter", "desk", "chairman"] as const;

/** Whether dossiers can wait for a role. */
export const holdsStages = (role: RoleName): role is (typeof stageRoles)[number] =>
  stageRoles.some((one) => one === role);
