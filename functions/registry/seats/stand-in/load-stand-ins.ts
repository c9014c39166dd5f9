import type { Deps } from "#functions/ports/deps.ts";
import type { Seat, SeatHolder } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { isCurrentOrFuture, toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { filterOpenProposals } from "../../second-approval/proposal-state.ts";
import { remainingAbsence } from "./stand-in.rules.ts";

/** Loads a seat's current and future stand-ins, one for each term. */
export async function loadStandIns(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  seat: Seat,
): Promise<SeatHolder[]> {
  const today = toLocalDate(clock.now());
  const allTerms = await registry.listSeatsByOrganisation(seat.organisationId);
  const terms = allTerms.filter((term) => term.role === seat.role && term.isStandIn && isCurrentOrFuture(term, today));

  const people = await registry.findPeople([...new Set(terms.map(({ personId }) => personId))]);
  return terms.flatMap((role) => people.filter(({ id }) => id === role.personId).map((person) => ({ person, role })));
}

/** Loads the proposals to name or end a stand-in of these seats that can still be approved, with the days that remain. */
export async function loadWaitingProposals(
  deps: Pick<Deps, "clock" | "registry" | "seatChanges">,
  seats: readonly Seat[],
): Promise<Proposal[]> {
  const seatKeys = new Set(seats.map((seat) => seatKey(seat)));
  const pending = await deps.seatChanges.listPending();
  const concerned = pending.filter(
    ({ seat, standsIn, endsTermFrom }) => seatKeys.has(seatKey(seat)) && (standsIn ?? endsTermFrom) !== undefined,
  );

  const today = toLocalDate(deps.clock.now());
  return (await filterOpenProposals(deps, concerned)).map((proposal) => ({
    ...proposal,
    standsIn: proposal.standsIn && remainingAbsence(proposal.standsIn, today),
  }));
}
