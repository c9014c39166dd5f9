import { seatRules } from "../../catalogue/seat-rules.ts";
import type { Person, PersonRole } from "../../registry/registry.ts";
import type { SeatEvent } from "../../registry/seat-change.ts";
import { isVotingRole } from "../votes/voting-seats.rules.ts";

/** Returns whether a role's holder makes decisions alone. Assigning such a role needs a second approval. */
export const isDecidingRole = (role: string): boolean => seatRules.deciding.some((deciding) => deciding === role);

/**
 * Returns whether a seat is decision-making or voting. Once the system is set up, assigning or ending it needs a second
 * approval.
 */
export const isGuardedSeat = ({ role }: { readonly role: string }): boolean =>
  isDecidingRole(role) || isVotingRole(role);

export const isHeadSeat = ({ role }: { readonly role: string }): boolean =>
  seatRules.heads.some((head) => head === role);

/** The seat whose approvers decide on a change to its holder's account, which opens all of the seats. */
export const findMostGuardedSeat = (seats: readonly PersonRole[]): PersonRole | undefined =>
  seats.find(isHeadSeat) ?? seats.find(({ role }) => isDecidingRole(role)) ?? seats.find(isGuardedSeat);

/** A decision-making seat as recorded in the seat log: its holder, their email address and the term. */
export type LoggedSeat = Pick<PersonRole, "organisationId" | "personId" | "from" | "until"> &
  Pick<Person, "email"> & { readonly role: string };

/**
 * Serialises decision-making seats into one field of a log event, one per line. Each event lists the seats that it
 * changes, so that the log alone shows who decides.
 */
export const serialiseSeats = (seats: readonly LoggedSeat[]): string =>
  seats
    .map(({ role, organisationId, personId, email, from, until = "" }) =>
      [role, organisationId, personId, email, from, until].join(" ").trim(),
    )
    .toSorted()
    .join("\n");

const parseSeats = (text: string): LoggedSeat[] =>
  text.split("\n").flatMap((line) => {
    const [role, organisationId, personId, email, from, until] = line.split(" ");
    if (!role || !organisationId || !personId || !email || !from) return [];
    return [{ role, organisationId, personId, email, from, ...(until !== undefined && { until }) }];
  });

/** Returns every decision-making seat recorded in the log events, past ones included, each in its latest state. */
export function seatsInLog(events: readonly Pick<SeatEvent, "facts">[]): LoggedSeat[] {
  const latestByKey = new Map<string, LoggedSeat>();
  for (const seat of events.flatMap(({ facts }) => parseSeats(facts.seats ?? ""))) {
    latestByKey.set(loggedSeatKey(seat), seat);
  }
  return [...latestByKey.values()];
}

/** An event may list a term only once, because its seats are sorted and the later of two would win. */
export const loggedSeatKey = ({ role, organisationId, personId, from }: LoggedSeat): string =>
  [role, organisationId, personId, from].join(" ");

/**
 * A stand-in's term is ended, and another is named. It depends on who named her, whose conflicts she shares and for
 * whom she signs, and a successor would stay for good.
 */
export const canBeHandedOver = ({ isStandIn }: Pick<PersonRole, "isStandIn">): boolean => !isStandIn;
