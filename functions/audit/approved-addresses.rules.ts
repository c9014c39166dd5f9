import type { LocalDate } from "../../schemas/primitives.ts";
import type { SeatEvent } from "../../schemas/seat-change.ts";
import { type HeldSeat, seatsInLog } from "../../schemas/rules/seat-log.rules.ts";

/** A deciding seat with the address that was approved for it. */
type TrackedSeat = HeldSeat & {
  readonly approvedEmail: string;
  /** Who filled the seat without approval, while setting up a new system. */
  readonly filledBy: string | undefined;
};

/**
 * Replays the log and returns the current and future deciding seats whose holder's address is not the approved one.
 * An address is approved by a second person, by a registry file, or by the administrator who sets up a new system.
 */
export const findUnapprovedAddresses = (
  events: readonly SeatEvent[],
  today: LocalDate,
): TrackedSeat[] => {
  const seats = new Map<string, TrackedSeat>();
  const proposals: SeatEvent[] = [];
  for (const event of events) {
    const { kind, facts } = event;
    if (kind === "proposed") proposals.push(event);
    for (const seat of seatsInLog([event])) {
      const key = [seat.role, seat.organisationId, seat.personId, seat.from].join(" ");
      const known = seats.get(key);
      const isGiven = (kind === "passed" || kind === "appointed") && facts["to"] === seat.personId;
      if (!known || (isGiven && seat.until === undefined)) {
        const proposal = proposals.find((one) => one.facts["proposal"] === facts["proposal"]);
        seats.set(key, {
          ...seat,
          approvedEmail: (isGiven ? proposal?.facts["email"] : undefined) ?? seat.email,
          filledBy: isGiven && !proposal ? actorOf(event) : undefined,
        });
        continue;
      }
      const approved = seat.email !== known.email && mayChangeAddress(event, proposals, seats);
      seats.set(key, {
        ...seat,
        approvedEmail: approved ? seat.email : known.approvedEmail,
        filledBy: known.filledBy,
      });
    }
  }
  return [...seats.values()].filter(
    ({ email, approvedEmail, until = today }) => email !== approvedEmail && until >= today,
  );
};

const mayChangeAddress = (
  event: SeatEvent,
  proposals: readonly SeatEvent[],
  seats: ReadonlyMap<string, TrackedSeat>,
): boolean => {
  const { kind, facts } = event;
  if (kind !== "corrected") return kind === "loaded";
  const actor = actorOf(event);
  // Released versions do not name the proposal in a correction's entry, so it is matched by content.
  const wasProposed = proposals.some(
    (proposal) =>
      actorOf(proposal) !== actor &&
      proposal.facts["to"] === facts["person"] &&
      ["fromEmail", "email", "reason"].every((fact) => proposal.facts[fact] === facts[fact]),
  );
  return (
    wasProposed ||
    [...seats.values()].every(({ personId, filledBy }) => personId === actor || filledBy === actor)
  );
};

const actorOf = ({ actor }: SeatEvent): string => ("personId" in actor ? actor.personId : "");
