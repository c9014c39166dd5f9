import type { LocalDate } from "#schemas/primitives.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { type LoggedSeat, seatsInLog } from "#schemas/rules/registry/seat-log.rules.ts";

/** A decision-making seat with the email address that was approved for it. */
type TrackedSeat = LoggedSeat & {
  readonly approvedEmail: string;
  /** The person who filled the seat without approval during initial setup. */
  readonly filledBy: string | undefined;
};

/**
 * Replays the seat log and returns the current and future decision-making seats whose holder has an unapproved email
 * address. An address is approved by a second person, by a registry file, or by the administrator during initial setup.
 */
export function findUnapprovedAddresses(events: readonly SeatEvent[], today: LocalDate): TrackedSeat[] {
  return replaySeatLog(events).filter(
    ({ email, approvedEmail, until = today }) => email !== approvedEmail && until >= today,
  );
}

function replaySeatLog(events: readonly SeatEvent[]): TrackedSeat[] {
  const seats = new Map<string, TrackedSeat>();
  const proposals: SeatEvent[] = [];
  for (const event of events) {
    if (event.kind === "proposed") proposals.push(event);

    for (const seat of seatsInLog([event])) {
      const key = [seat.role, seat.organisationId, seat.personId, seat.from].join(" ");
      const tracked = seats.get(key);
      const startsTerm = isAssignment(event, seat) && seat.until === undefined;
      if (!tracked || startsTerm) {
        seats.set(key, trackNewSeat(seat, event, proposals));
        continue;
      }

      const isApprovedChange = seat.email !== tracked.email && mayChangeAddress(event, proposals, seats);
      const approvedEmail = isApprovedChange ? seat.email : tracked.approvedEmail;
      seats.set(key, { ...seat, approvedEmail, filledBy: tracked.filledBy });
    }
  }
  return [...seats.values()];
}

function isAssignment({ kind, facts }: SeatEvent, { personId }: LoggedSeat): boolean {
  return (kind === "passed" || kind === "appointed") && facts.to === personId;
}

/** An assignment approves the address that was proposed. Without a proposal, one person filled the seat alone. */
function trackNewSeat(seat: LoggedSeat, event: SeatEvent, proposals: readonly SeatEvent[]): TrackedSeat {
  if (!isAssignment(event, seat)) return { ...seat, approvedEmail: seat.email, filledBy: undefined };

  const proposal = proposals.find(({ facts }) => facts.proposal === event.facts.proposal);
  if (!proposal) return { ...seat, approvedEmail: seat.email, filledBy: actorPersonId(event) };
  return { ...seat, approvedEmail: proposal.facts.email ?? seat.email, filledBy: undefined };
}

function mayChangeAddress(
  event: SeatEvent,
  proposals: readonly SeatEvent[],
  seats: ReadonlyMap<string, TrackedSeat>,
): boolean {
  const { kind, facts } = event;
  if (kind !== "corrected") return kind === "loaded";
  const actor = actorPersonId(event);
  // Released versions do not record the proposal id in a correction entry, so the proposal is matched by content.
  const wasProposed = proposals.some(
    (proposal) =>
      actorPersonId(proposal) !== actor &&
      proposal.facts.to === facts.person &&
      (["fromEmail", "email", "reason"] as const).every((fact) => proposal.facts[fact] === facts[fact]),
  );
  return wasProposed || [...seats.values()].every(({ personId, filledBy }) => personId === actor || filledBy === actor);
}

const actorPersonId = ({ actor }: SeatEvent): string => ("personId" in actor ? actor.personId : "");
