import { findAwardRefusalSeat } from "#functions/nominations/stages/desk-actions.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { holdsSeat } from "#functions/who-may-act/holds-seat.ts";
import { isRecusedFromRefusing } from "#functions/who-may-act/recusals.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/** A proposal is its proposer's to withdraw. Once a refusal's proposer has lost her seat, so may anyone who could propose it. */
export async function findWithdrawalSeat(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  viewer: Viewer,
  { by, refuses }: Proposal,
): Promise<PersonRole | undefined> {
  if (by.personId === viewer.person.id) return viewer.seats[0];
  if (!refuses || (await holdsSeat(deps, by.personId, refuses.proposerSeat, toLocalDate(deps.clock.now()))))
    return undefined;
  const nomination = await deps.nominations.find(refuses.nominationId);
  const seat = nomination && findAwardRefusalSeat(viewer, nomination);
  return seat && !(await isRecusedFromRefusing(deps, nomination, { person: viewer.person, role: seat }))
    ? seat
    : undefined;
}
