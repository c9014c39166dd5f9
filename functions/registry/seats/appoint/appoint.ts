import type { LocalDate } from "../../../../schemas/primitives.ts";
import type { Organisation, Person, PersonRole, RoleName } from "../../../../schemas/registry/registry.ts";
import { toLocalDate } from "../../../../schemas/values/dates.ts";
import { StaleWrite } from "../../../platform/pure/errors.ts";
import { mapInBatches } from "../../../platform/pure/map-in-batches.ts";
import { actorFromSeat } from "../../../platform/pure/permissions.ts";
import { retryOnConflict } from "../../../platform/retry-on-conflict.ts";
import type { Deps } from "../../../ports/deps.ts";
import { findOrBuildPerson } from "../../people/find-or-build-person.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { needsSecondApproval } from "../../second-approval/second-approval.ts";
import { assignRoles } from "../assign-roles.ts";
import { findRoleIneligibility, type RoleIneligibility } from "../ineligibility.rules.ts";
import { notifyNewHolder, type NotifyNewHolderDeps } from "../notify-new-holder.ts";

export type AppointDeps = NotifyNewHolderDeps & Pick<Deps, "seatChanges">;

export type Appointment = Pick<Person, "email" | "name" | "phone"> & {
  readonly by: { readonly person: Person; readonly seat: PersonRole };
  readonly organisation: Organisation;
  /** The caller has checked them against `assignableRoles`. */
  readonly roles: readonly RoleName[];
  readonly reason: string;
  /** Repeating an appointment with the same version makes no second proposal. */
  readonly formVersion: string;
};

type AppointResult =
  | { readonly outcome: "saved"; readonly proposalId: string | undefined }
  | ({ readonly outcome: "ineligible" } & RoleIneligibility)
  | { readonly outcome: "voter-exists" }
  | { readonly outcome: "no-reason" }
  | { readonly outcome: "no-approver" };

/** Gives a person roles, and proposes those that need a second approval. Idempotent. */
export const appoint = (deps: AppointDeps, appointment: Appointment): Promise<AppointResult> =>
  retryOnConflict(() => tryToAppoint(deps, appointment));

async function tryToAppoint(deps: AppointDeps, appointment: Appointment): Promise<AppointResult> {
  const { by, organisation, roles, name, email, phone, reason, formVersion } = appointment;
  const organisationId = organisation.id;
  const today = toLocalDate(deps.clock.now());
  const next = {
    ...(phone !== undefined && { phone }),
    ...(await findOrBuildPerson(deps, { name, email })),
  };
  const seats = await deps.registry.listSeatsByPerson(next.id, today);
  const unfit = findRoleIneligibility(next, name, seats, appointment);
  if (unfit) return { outcome: "ineligible", ...unfit };
  const newRoles = await findUnheldRoles(deps, organisation, roles, next, today);
  if (newRoles === "held") return { outcome: "voter-exists" };

  const needsApproval = await mapInBatches(newRoles, (role) => needsSecondApproval(deps, { role }, by.person));
  const proposedRoles = newRoles.filter((_role, index) => needsApproval[index]);
  if (proposedRoles.length > 0 && reason === "") return { outcome: "no-reason" };
  let proposalId: string | undefined;
  for (const role of proposedRoles) {
    const seat = { role, organisationId };
    const result = await proposeChange(deps, {
      by,
      next,
      reason,
      signsAs: undefined,
      seat,
      formVersion,
    });
    if (result.outcome === "nobody") return { outcome: "no-approver" };
    proposalId = result.proposal.id;
  }
  await assignRoles(deps, {
    organisationId,
    roles: newRoles.filter((role) => !proposedRoles.includes(role)),
    next,
    actor: actorFromSeat(by.seat),
    givenBy: [by.person.id],
    reason,
    precondition: async () => {
      const unheld = await findUnheldRoles(deps, organisation, newRoles, next, today);
      if (unheld === "held" || unheld.length < newRoles.length)
        throw new StaleWrite(`A seat at ${organisationId} was filled during the appointment`);
    },
  });
  await notifyNewHolder(deps, organisationId, roles, next);
  return { outcome: "saved", proposalId };
}

/**
 * Returns the requested roles that the person does not hold yet (none if the form is resubmitted),
 * or `held` if the alliance already has a cluster voter.
 */
const findUnheldRoles = async (
  { registry }: Pick<Deps, "registry">,
  { id: organisationId }: Organisation,
  roles: readonly RoleName[],
  person: Person,
  today: LocalDate,
): Promise<readonly RoleName[] | "held"> => {
  const holdersByRole = await mapInBatches(roles, (role) => registry.listSeatHolders({ role, organisationId }, today));
  const unheld = roles.filter(
    (_role, index) => !holdersByRole[index]?.some((holder) => holder.person.id === person.id),
  );
  // An alliance has one vote in its cluster.
  const voters = holdersByRole[roles.indexOf("cluster-voter")] ?? [];
  return unheld.includes("cluster-voter") && voters.length > 0 ? "held" : unheld;
};
