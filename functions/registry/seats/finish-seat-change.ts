import {
  refreshVoterChangesAtSeats,
  type VoterChangeDeps,
} from "#functions/votes/seats/changed-voters/refresh-voter-changes.ts";
import { Seat } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { askHolder, type NotifyNewHolderDeps } from "./notify-new-holder.ts";

/**
 * Finishes an appointment, a hand-over or the end of a seat: open votes list the change, and a new holder gets the
 * seat's open requests. The sweep derives recusals, stalls and the daily digest anyway.
 */
export async function finishSeatChange(
  deps: NotifyNewHolderDeps & VoterChangeDeps,
  eventNumber: string,
): Promise<void> {
  const event = await deps.seatChanges.findEvent(Number(eventNumber));
  if (!event) return;

  const { role: roles = "", organisation: organisationId, to: newHolderId } = event.facts;
  const seats = roles.split(" ").map((role) => Seat.parse({ role, organisationId }));
  if (event.kind !== "appointed") await refreshVoterChangesAtSeats(deps, seats);

  for (const seat of seats) {
    const holders = await deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now()));
    const newHolder = holders.find(({ person }) => person.id === newHolderId);
    if (newHolder) await askHolder(deps, newHolder);
  }
}
