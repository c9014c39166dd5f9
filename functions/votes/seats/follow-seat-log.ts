import type { Deps } from "#functions/ports/deps.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { refreshVoterChanges, type VoterChangeDeps } from "./changed-voters/refresh-voter-changes.ts";
import { recordHandover } from "./hand-over-seats.ts";
import { seatHandoverMailId } from "./seats.mails.ts";
import { isHandoverOfRound, listLatestHandovers } from "./seats.rules.ts";

/**
 * Records the hand-overs that an open session has missed, because their request died or they came while it was being
 * opened. It moves no vote, which needs the ballot table. `log` is the recent seat log, oldest first.
 */
export async function recordMissedHandovers(
  deps: VoterChangeDeps,
  stored: Session,
  log: readonly SeatEvent[],
): Promise<Session> {
  let session = stored;
  for (const holder of withCurrentHolders(stored).electorate) {
    for (const { actor, facts } of await loadMissedHandovers(deps, holder, log)) {
      const next = await deps.registry.findPerson(facts.to ?? "");
      if (!next) break;
      const by = actor.kind === "person" ? actor.personId : "system";
      const recorded = await recordHandover(deps, session, { seat: holder, from: facts.from ?? "", next, by });
      session = recorded?.session ?? session;
    }
  }
  if (session === stored) return stored;

  await refreshVoterChanges(deps, [session]);
  return (await deps.sessions.find(session.id)) ?? session;
}

/** Follows a seat from the holder that the session knows to its last one. */
async function loadMissedHandovers(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  { personId, role, organisationId }: Voter,
  log: readonly SeatEvent[],
): Promise<SeatEvent[]> {
  const departures = log.filter(
    ({ kind, facts }) =>
      (kind === "passed" || kind === "ended") && facts.role === role && facts.organisation === organisationId,
  );
  const departure = departures.findLast(({ facts }) => facts.from === personId);
  if (departure?.kind !== "passed") return [];

  const terms = await registry.listSeatsByOrganisation(organisationId);
  const hasReturned = terms
    .filter((term) => term.personId === personId && term.role === role)
    .some((term) => isInForce(term, toLocalDate(clock.now())) || term.from > toLocalDate(departure.at));
  return hasReturned ? [] : followChain(departure, departures);
}

function followChain(handover: SeatEvent, departures: readonly SeatEvent[]): SeatEvent[] {
  const next = departures.find(({ number, facts }) => number > handover.number && facts.from === handover.facts.to);
  return next?.kind === "passed" ? [handover, ...followChain(next, departures)] : [handover];
}

/**
 * Whether somebody who took a seat in this round still awaits the email that ends a hand-over. Every successor gets it,
 * so it does not show whether the seat has voted.
 */
export async function hasUntoldSuccessor({ mailer }: Pick<Deps, "mailer">, session: Session): Promise<boolean> {
  const handovers = listLatestHandovers(session).filter((handover) => isHandoverOfRound(session, handover));
  const told = await Promise.all(handovers.map(({ personId }) => mailer.has(seatHandoverMailId(session, personId))));
  return told.includes(false);
}
