import type { LocalDate } from "../../primitives.ts";
import type { PastAward, Person, PersonRole } from "../../registry/registry.ts";
import type { SeatEvent } from "../../registry/seat-change.ts";
import { dayBefore, toLocalDate } from "../../values/dates.ts";
import { withoutContactData } from "./erase-person.rules.ts";
import { seatsInLog } from "./seat-log.rules.ts";

/**
 * Merges a role from a data file with the stored one (`before`). If the seat log shows that the holder has since handed
 * it over or left, it stays ended whatever the file says. `before` supplies what predates the log.
 */
export function mergeLoadedRole(
  row: PersonRole,
  before: PersonRole | undefined,
  log: readonly Pick<SeatEvent, "kind" | "at" | "facts">[],
): PersonRole {
  const role = { ...before, ...row };
  const endedOn = log
    .filter(({ kind, facts }) => (kind === "passed" || kind === "ended") && isAboutRole(row, facts))
    .map(({ at, facts }) => facts.until ?? dayBefore(toLocalDate(at)))
    .find((day) => row.from <= day || before?.until === day);
  return endedOn === undefined ? role : { ...role, until: earlier(role.until, endedOn) };
}

/**
 * Applies the seat log's corrections and erasures to a person from a data file, so that loading an outdated file does
 * not undo them.
 */
export const mergeLoadedPerson = (row: Person, log: readonly Pick<SeatEvent, "kind" | "facts">[]): Person =>
  log
    .filter(({ kind, facts }) => (kind === "corrected" || kind === "erased") && facts.person === row.id)
    .reduce<Person>((person, { kind, facts }) => {
      if (kind === "erased") return withoutContactData(person);
      return person.name === facts.fromName && person.email === facts.fromEmail
        ? { ...person, name: facts.toName ?? "", email: facts.email ?? "" }
        : person;
    }, row);

/**
 * Like `mergeLoadedPerson`, for a person to whom the file gives a decision-making seat. An address that was corrected
 * before the person held such a seat was never approved for one, so the file's address applies.
 */
export function mergeLoadedDecisionMaker(row: Person, log: readonly Pick<SeatEvent, "kind" | "facts">[]): Person {
  const corrected = mergeLoadedPerson(row, log);
  if (log.some(({ kind, facts }) => kind === "erased" && facts.person === row.id)) return corrected;
  const heldSeatAtAddress = seatsInLog(log).some(
    ({ personId, email }) => personId === row.id && email === corrected.email,
  );
  return heldSeatAtAddress ? corrected : { ...corrected, email: row.email };
}

/**
 * Merges a past award from a data file with the stored one. An award recorded by a decision issued in this system is
 * never overwritten.
 */
export const mergeLoadedAward = (row: PastAward, before: PastAward | undefined): PastAward =>
  before?.decidedHere ? before : { ...before, ...row };

const isAboutRole = ({ role, organisationId, personId }: PersonRole, facts: SeatEvent["facts"]) =>
  facts.role === role && facts.organisation === organisationId && facts.from === personId;

const earlier = (a: LocalDate | undefined, b: LocalDate): LocalDate => (a !== undefined && a < b ? a : b);
