import { seatRules } from "../catalogue/seat-rules.ts";
import type { Person, PersonRole } from "../registry.ts";
import type { SeatEvent } from "../seat-change.ts";
import { votes } from "./voting-seats.rules.ts";

/** Whether whoever holds a role decides something alone, so that nobody gets it by one person's word. */
export const decides = (role: string): boolean => seatRules.deciding.some((one) => one === role);

/** Whether a seat decides or votes, so that nobody gives or takes it alone once the system is set up. */
export const isGuarded = ({ role }: { readonly role: string }): boolean =>
  decides(role) || votes(role);

/** A deciding seat as the log names it: held by whom, reached by which address, for how long. */
export type HeldSeat = Pick<PersonRole, "organisationId" | "personId" | "from" | "until"> &
  Pick<Person, "email"> & { readonly role: string };

/**
 * Deciding seats as one fact of an event, a line for each. An event names those that are held otherwise
 * from then on, so that the log alone says who decides.
 */
export const writeSeats = (seats: readonly HeldSeat[]): string =>
  seats
    .map(({ role, organisationId, personId, email, from, until = "" }) =>
      [role, organisationId, personId, email, from, until].join(" ").trim(),
    )
    .toSorted()
    .join("\n");

const readSeats = (text: string): HeldSeat[] =>
  text.split("\n").flatMap((line) => {
    const [role, organisationId, personId, email, from, until] = line.split(" ");
    if (!role || !organisationId || !personId || !email || !from) return [];
    return [{ role, organisationId, personId, email, from, ...(until !== undefined && { until }) }];
  });

/** Every deciding seat that the log names, as it was told last, those of the past included. */
export const seatsInLog = (events: readonly Pick<SeatEvent, "facts">[]): HeldSeat[] => {
  const held = new Map<string, HeldSeat>();
  for (const seat of events.flatMap(({ facts }) => readSeats(facts["seats"] ?? ""))) {
    const { role, organisationId, personId, from } = seat;
    held.set([role, organisationId, personId, from].join(" "), seat);
  }
  return [...held.values()];
};
