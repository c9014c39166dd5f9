import type { Deps } from "#functions/ports/deps.ts";
import { findOpenVote } from "#functions/votes/seats/open-ballots.ts";
import { isInitialSetup } from "#functions/who-may-act/second-approval.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import type { OpenVote } from "#schemas/registry/seat-change.ts";
import { isDecidingRole, isGuardedSeat } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/**
 * Loads whether handing over or ending a seat needs a second approval: always if the seat is guarded, and for any seat
 * while its holder votes in an open session. If `holderId` is null, as on a form that is not yet filled in, any holder
 * counts.
 */
export async function loadApprovalNeed(
  deps: Pick<Deps, "clock" | "registry" | "sessions">,
  seat: Seat,
  by: Pick<Person, "id">,
  holderId: string | null,
): Promise<{ readonly needsApproval: boolean; readonly duringVote?: OpenVote | undefined }> {
  const isGuarded = await needsSecondApproval(deps, seat, by);
  if (isGuarded && holderId === null) return { needsApproval: true };
  const duringVote = await findOpenVote(deps, seat, holderId);
  return { needsApproval: isGuarded || duringVote !== undefined, duringVote };
}

/**
 * Returns whether assigning or handing over a seat, or changing its holder's address, needs a second approval: true for
 * decision-making and voting seats, except during initial setup.
 */
export async function needsSecondApproval(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  seat: Pick<Seat, "role">,
  by: Pick<Person, "id">,
): Promise<boolean> {
  if (!isGuardedSeat(seat)) return false;
  const allTerms = await registry.listSeatsByOrganisation(nationalAllianceId);
  const deciding = allTerms.filter((seat) => isDecidingRole(seat.role));
  return !isInitialSetup(deciding, by.id, toLocalDate(clock.now()));
}
