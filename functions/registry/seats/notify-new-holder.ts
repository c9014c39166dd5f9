import { refreshRecusalsOfPeople } from "#functions/nominations/stages/refresh-recusals.ts";
import { holdsSeat } from "#functions/who-may-act/holds-seat.ts";
import { sendDailyDigestToNewHolder } from "#functions/work/digest/tell-new-holder.ts";
import type { Person, RoleName } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { finishSeatChange, type FinishSeatDeps } from "./finish-seat-change.ts";
import { maxRequestsPerPage } from "./send-signing-requests.ts";

/**
 * Notifies a newly appointed holder of the work pending for their roles, which may have arrived while the seat was
 * vacant. Idempotent.
 */
export async function notifyNewHolder(
  deps: FinishSeatDeps,
  organisationId: string,
  roles: readonly RoleName[],
  newHolder: Person,
): Promise<void> {
  await refreshRecusalsOfPeople(deps, [newHolder.id]);

  // A term may await its approval or its first day.
  const seats = roles.map((role) => ({ role, organisationId }));
  const isHeld = await Promise.all(
    seats.map((seat) => holdsSeat(deps, newHolder.id, seat, toLocalDate(deps.clock.now()))),
  );
  const heldSeats = seats.filter((_, index) => isHeld[index]);
  if (heldSeats.length === 0) return;

  await sendDailyDigestToNewHolder(deps, newHolder, heldSeats);
  for (const seat of heldSeats)
    await finishSeatChange(deps, { kind: "appointed", seat, newHolderId: newHolder.id }, maxRequestsPerPage);
}
