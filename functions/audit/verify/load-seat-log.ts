import { invalidateRequestCache } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SeatLog } from "../checks/check-seats.rules.ts";

/** Loads the whole log of roles, and the head at which it ends. */
export async function loadSeatLog({ seatChanges }: Pick<Deps, "seatChanges">): Promise<SeatLog> {
  const end = await seatChanges.getLogHead();
  const events = await seatChanges.listChain();
  if (events.length === end.version) return { end, events };

  // A concurrent write leaves the head behind the events, and can leave a gap between the two ranges of their keys.
  invalidateRequestCache(false);
  const isUnchanged = (await seatChanges.getLogHead()).version === end.version;
  return isUnchanged ? { end, events } : loadSeatLog({ seatChanges });
}
