import type { Deps } from "#functions/ports/deps.ts";
import type { PersonRole, Seat, SeatHolder } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { isCurrentOrFuture, toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { filterOpenProposals } from "../../second-approval/proposal-state.ts";
import { remainingAbsence } from "./stand-in.rules.ts";

type StandInDeps = Pick<Deps, "clock" | "registry">;

/** Loads a seat's current and future stand-ins, one for each term. */
export const loadStandIns = (deps: StandInDeps, seat: Seat): Promise<SeatHolder[]> =>
  loadTerms(deps, seat.organisationId, ({ role }) => role === seat.role);

/** Loads an organisation's stand-ins who have not begun, one for each term. */
export const loadFutureStandIns = (deps: StandInDeps, organisationId: string): Promise<SeatHolder[]> =>
  loadTerms(deps, organisationId, ({ from }) => from > toLocalDate(deps.clock.now()));

async function loadTerms(
  { clock, registry }: StandInDeps,
  organisationId: string,
  isWanted: (term: PersonRole) => boolean,
): Promise<SeatHolder[]> {
  const today = toLocalDate(clock.now());
  const allTerms = await registry.listSeatsByOrganisation(organisationId);
  const terms = allTerms.filter((term) => term.isStandIn && isCurrentOrFuture(term, today) && isWanted(term));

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
