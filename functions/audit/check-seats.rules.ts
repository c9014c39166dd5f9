import type { Decision } from "../../schemas/decision.ts";
import type { LocalDate } from "../../schemas/primitives.ts";
import type { Seat } from "../../schemas/registry.ts";
import type { SeatEvent, SeatLogEnd } from "../../schemas/seat-change.ts";
import type { Check } from "../../schemas/verification.ts";
import { brokenAt } from "../../schemas/values/audit-chain.ts";
import { dayOf, inForce } from "../../schemas/values/dates.ts";
import { type HeldSeat, seatsInLog } from "../../schemas/rules/seat-log.rules.ts";
import { findUnapprovedAddresses } from "./approved-addresses.rules.ts";
import { differing } from "./differing.rules.ts";

/** The log of seats as it was read, with the end that it should have. */
export type SeatLog = { readonly events: readonly SeatEvent[]; readonly end: SeatLogEnd };

/** Replays the log of seats up to its end, and holds those who decide today against it. */
export const checkSeats = (
  { events, end }: SeatLog,
  held: readonly HeldSeat[],
  today: LocalDate,
  sha256: (text: string) => string,
): Check[] => {
  const broken = brokenAt(events, sha256);
  const named = seatsInLog(events).filter((seat) => inForce(seat, today));
  return [
    {
      checked: `Log of roles: ${events.length} entries, each hash made again from the one before it, up to the end that is kept beside them.`,
      differences: [
        ...(broken === undefined ? [] : [`the log breaks at entry ${broken}`]),
        ...differing([
          { what: "entries", recorded: end.version, found: events.length },
          {
            what: "end of the log",
            recorded: events.length === 0 ? undefined : end.chainHead,
            found: events.at(-1)?.hash,
          },
        ]),
      ],
    },
    {
      checked: `Roles that decide: ${held.length} are held today, by those whom the log names, at the addresses that it names and that were approved.`,
      differences: [
        ...lacking(held, named).map((seat) => `${seat}: held, but not by the log`),
        ...lacking(named, held).map((seat) => `${seat}: in the log, but not held`),
        ...findUnapprovedAddresses(events, today).map(
          (seat) => `${called(seat)}: the approved address is ${seat.approvedEmail}`,
        ),
      ],
    },
  ];
};

const lacking = (seats: readonly HeldSeat[], others: readonly HeldSeat[]): string[] => {
  const there = new Set(others.map(called));
  return seats.map(called).filter((seat) => !there.has(seat));
};

const called = ({ role, organisationId, personId, email }: HeldSeat): string =>
  `${role} of ${organisationId}, ${personId} (${email})`;

/**
 * Whether whoever signed a decision held the seat that signs on that day. One that passes during a day
 * counts as held until the day before.
 */
export const checkSigner = (
  { approval }: Decision,
  { events }: SeatLog,
  signingSeat: Seat,
): Check[] => {
  if (!approval || events.length === 0) return [];
  const day = dayOf(approval.at);
  const dayBefore = new Date(Date.parse(day) - 86_400_000).toISOString().slice(0, 10);
  const held = seatsInLog(events).some(
    ({ role, organisationId, personId, from, until }) =>
      role === signingSeat.role &&
      organisationId === signingSeat.organisationId &&
      personId === approval.personId &&
      from <= day &&
      (until === undefined || until >= dayBefore),
  );
  return [
    {
      checked: `Signer: ${approval.name} held the seat that signs on ${day}, by the log of roles.`,
      differences: held ? [] : [`${approval.personId} did not hold the seat by the log`],
    },
  ];
};
