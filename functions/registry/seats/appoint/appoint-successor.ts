import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import {
  findOccupiedMailbox,
  hasApprover,
  type MailboxObstacle,
  type MailboxRequest,
  passMailbox,
} from "../../people/pass-mailbox.ts";
import { checkAppointment } from "./appoint.rules.ts";
import { appoint, type AppointDeps, type Appointment, type AppointResult, mustPropose } from "./appoint.ts";

type SuccessorDeps = AppointDeps & Pick<Deps, "seating">;

export type SuccessorResult =
  | AppointResult
  | { readonly outcome: "mailbox-offered"; readonly leaver: Person }
  | { readonly outcome: "mailbox-refused"; readonly leaver: Person; readonly obstacle: MailboxObstacle };

/** Like `appoint`, but the person may keep her predecessor's mailbox if `isTicked` confirms that. Idempotent. */
export async function appointSuccessor(
  deps: SuccessorDeps,
  appointment: Appointment,
  isTicked: (leaver: Person) => boolean,
): Promise<SuccessorResult> {
  const request = { ...appointment, organisationId: appointment.organisation.id };
  const tryToFreeAddress = async (): Promise<SuccessorResult | undefined> => {
    const mailbox = await findOccupiedMailbox(deps, request);
    if (!mailbox) return undefined;

    const { leaver, obstacle } = mailbox;
    if (obstacle) return { outcome: "mailbox-refused", leaver, obstacle };
    if (!isTicked(leaver)) return { outcome: "mailbox-offered", leaver };

    const failure = await findFailure(deps, request);
    if (!failure) await passMailbox(deps, request, leaver);
    return failure;
  };
  return (await retryOnConflict(tryToFreeAddress)) ?? appoint(deps, appointment);
}

/** Finds why `appoint` would refuse somebody who is new to the registry. */
async function findFailure(
  deps: SuccessorDeps,
  request: Appointment & MailboxRequest,
): Promise<AppointResult | undefined> {
  const { by, organisation, roles, name, email, reason } = request;
  const today = toLocalDate(deps.clock.now());
  const terms = (await deps.registry.listSeatsByOrganisation(organisation.id)).filter((term) => isInForce(term, today));
  const { refusal } = checkAppointment({ id: "", name, email }, request, terms);
  if (refusal) return { outcome: "refused", refusal };

  const needsApproval = await mapInBatches(roles, (role) => mustPropose(deps, role, by));
  const proposedRoles = roles.filter((_role, index) => needsApproval[index]);
  if (proposedRoles.length > 0 && reason === "") return { outcome: "no-reason" };

  const areApprovable = await mapInBatches(proposedRoles, (role) => hasApprover(deps, request, role));
  return areApprovable.includes(false) ? { outcome: "no-approver" } : undefined;
}
