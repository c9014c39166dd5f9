import type { LocalDate } from "../primitives.ts";
import type { PastAward, Person, PersonRole } from "../registry.ts";
import type { SeatEvent } from "../seat-change.ts";
import { dayBefore, dayOf } from "../values/dates.ts";
import { seatsInLog } from "./seat-log.rules.ts";

/**
 * A role as a data file says it, except that one which its holder passed on since has ended, whatever the
 * file says. `log` is that of seats; what is older than the log is known from the role as it was `before`.
 */
export const roleSince = (
  row: PersonRole,
  before: PersonRole | undefined,
  log: readonly Pick<SeatEvent, "kind" | "at" | "facts">[],
): PersonRole => {
  const role = { ...before, ...row };
  const ended = log
    .filter(({ kind, facts }) => (kind === "passed" || kind === "ended") && isOf(row, facts))
    .map(({ at, facts }) => facts["until"] ?? dayBefore(dayOf(at)))
    .find((day) => row.from <= day || before?.until === day);
  return ended === undefined ? role : { ...role, until: earlier(role.until, ended) };
};

/** A person as a data file says it, except what was corrected since: a file that still says it as before changes nothing. */
export const personSince = (
  row: Person,
  log: readonly Pick<SeatEvent, "kind" | "facts">[],
): Person =>
  log
    .filter(({ kind, facts }) => kind === "corrected" && facts["person"] === row.id)
    .reduce<Person>(
      (person, { facts }) =>
        person.name === facts["fromName"] && person.email === facts["fromEmail"]
          ? { ...person, name: facts["toName"] ?? "", email: facts["email"] ?? "" }
          : person,
      row,
    );

/**
 * Like `personSince`, for a person to whom the file gives a deciding seat. An address that was corrected before the
 * person held such a seat was never approved for one, so the file's address applies.
 */
export const decidingPersonSince = (
  row: Person,
  log: readonly Pick<SeatEvent, "kind" | "facts">[],
): Person => {
  const corrected = personSince(row, log);
  const heldSeatThere = seatsInLog(log).some(
    ({ personId, email }) => personId === row.id && email === corrected.email,
  );
  return heldSeatThere ? corrected : { ...corrected, email: row.email };
};

/** An award as a data file says it, unless a decision that was issued here has said it since. */
export const awardSince = (row: PastAward, before: PastAward | undefined): PastAward =>
  before?.decidedHere ? before : { ...before, ...row };

const isOf = (
  { role, organisationId, personId }: PersonRole,
  facts: Readonly<Record<string, string>>,
) =>
  facts["role"] === role && facts["organisation"] === organisationId && facts["from"] === personId;

const earlier = (one: LocalDate | undefined, other: LocalDate): LocalDate =>
  one !== undefined && one < other ? one : other;
