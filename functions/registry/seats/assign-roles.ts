import type { Actor } from "../../../schemas/nominations/event.ts";
import type { Person, RoleName } from "../../../schemas/registry/registry.ts";
import type { SeatProposal } from "../../../schemas/registry/seat-change.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { Deps } from "../../ports/deps.ts";
import type { Precondition } from "../../ports/registry/seat-log.ts";
import { rolesAssignedMail } from "../people/people.mails.ts";

/** Roles to assign at one organisation, their new holder, and who authorised the assignment. */
type RoleAssignment = {
  readonly organisationId: string;
  readonly roles: readonly RoleName[];
  readonly next: Person;
  readonly actor: Actor;
  readonly givenBy: readonly string[];
  readonly reason: string;
  /** The dates of a stand-in. A term never begins before today. */
  readonly standsIn?: SeatProposal["standsIn"];
  readonly signsAs?: SeatProposal["signsAs"];
  readonly proposal?: SeatProposal;
  readonly precondition?: Precondition;
};

/**
 * Assigns roles to a person from today, without replacing any holder, and notifies them in a single
 * email.
 */
export async function assignRoles(
  deps: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  assignment: RoleAssignment,
): Promise<void> {
  const { organisationId, roles, next, actor, givenBy, reason, proposal, precondition } = assignment;
  if (roles.length === 0) return;
  const { registry, clock, mailer, publicUrl } = deps;
  const { standsIn, signsAs } = assignment;
  const today = toLocalDate(clock.now());
  const day = standsIn && standsIn.from > today ? standsIn.from : today;
  const organisation = await registry.findOrganisation(organisationId);
  if (!organisation) throw new NotFound(`Organisation ${organisationId} was not found`);
  const mails = [rolesAssignedMail({ roles, organisation, next, day, until: standsIn?.until, publicUrl })];
  const facts = {
    role: roles.join(" "),
    organisation: organisationId,
    to: next.id,
    toName: next.name,
    email: next.email,
    ...(reason && { reason }),
    ...(standsIn && { until: standsIn.until }),
    ...(proposal && { proposal: proposal.id, proposedBy: proposal.by.name }),
  };
  const term = {
    organisationId,
    personId: next.id,
    from: day,
    givenBy: [...givenBy],
    ...(signsAs !== undefined && { signsAs }),
    ...(standsIn && { until: standsIn.until, isStandIn: true as const }),
  };
  await registry.saveEdit(
    { people: [next], roles: roles.map((role) => ({ role, ...term })) },
    { kind: "appointed", actor, facts, mails, proposal, precondition },
  );
  await mailer.sendQueued(...mails);
}
