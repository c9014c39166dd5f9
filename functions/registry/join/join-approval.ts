import type { Deps } from "#functions/ports/deps.ts";
import type { AskedPerson } from "#functions/who-may-act/asked/load-asked.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";
import { joinRequestMail } from "./joining.mails.ts";

/** How long a link stays valid after the due date, so that a late answer is still possible. */
const graceSeconds = 60 * 86_400;

/**
 * Builds the emails, each with a personal link, that ask to confirm a cooperative's request to join the registry.
 * `occasion` makes the email ids unique per request.
 */
export function buildJoinApprovalMails(
  { clock, publicUrl }: Pick<Deps, "clock" | "publicUrl">,
  { unit, requester }: { readonly unit: Organisation; readonly requester: Person },
  approvers: readonly AskedPerson[],
  occasion: string,
): Mail[] {
  const { joining } = unit;
  const request = {
    link: `${publicUrl}${routes.unitLink(linkTokenPlaceholder)}`,
    occasion,
    now: clock.now(),
  };
  return approvers.flatMap(({ person, role }): Mail[] =>
    joining && role
      ? [
          {
            ...joinRequestMail({ unit, joining, asker: requester }, person, request),
            link: {
              purpose: "unit",
              subjectId: unit.id,
              occasion: joining.version,
              personId: person.id,
              email: person.email,
              expires: addSeconds(joining.due, graceSeconds),
              role: role.role,
              organisationId: role.organisationId,
            },
          },
        ]
      : [],
  );
}

/** Loads what decides who is asked to confirm a unit. */
export async function loadJoinRecord(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  unit: Organisation,
  knownRequester?: Person,
): Promise<WorkRecords["join"]> {
  const [alliance, requester] = await Promise.all([
    registry.findAllianceByProvince(unit.province, toLocalDate(clock.now())),
    knownRequester ?? registry.findPerson(unit.joining?.personId ?? ""),
  ]);
  return { unit, allianceId: alliance?.id, requester };
}
