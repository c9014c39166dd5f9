import { seatRules } from "../../catalogue/seat-rules.ts";
import type { LocalDate } from "../../primitives.ts";
import type { Person, PersonRole, Tie } from "../../registry/registry.ts";
import { isInForce } from "../../values/dates.ts";
import { isGuardedSeat } from "./seat-log.rules.ts";

const coolingOff = (personId: string, from: LocalDate): Tie => ({
  personId,
  until: new Date(Date.parse(from) + (seatRules.coolingOffDays - 1) * 86_400_000)
    .toISOString()
    .slice(0, 10),
});

/** Whether an appointment can tie its holder. Appointing officers is a reviewer's daily work. */
export const mayTie = ({ givenBy = [], isStandIn, role }: PersonRole): boolean =>
  givenBy.length > 0 && (isStandIn === true || role !== "officer");

/**
 * Returns the ties that an appointment gives its holder. `terms` are those at its organisation and
 * at the national alliance.
 */
export function tiesOfAppointment(term: PersonRole, terms: readonly PersonRole[]): Tie[] {
  const { role, organisationId, from, givenBy = [], isStandIn } = term;
  const isHolder = (id: string) =>
    terms.some(
      (other) =>
        other.personId === id &&
        other.role === role &&
        other.organisationId === organisationId &&
        !other.isStandIn &&
        isInForce(other, from),
    );
  // A lone administrator must stay the second person of the reviewers, or they would have none.
  const hasOtherOverseer = (id: string) =>
    terms.some(
      (other) =>
        other.personId !== id &&
        (other.role === "desk" || other.role === "administrator") &&
        isInForce(other, from),
    );
  // The first chose the holder. Any other approved the choice.
  return givenBy.flatMap((id, index): Tie[] => {
    if (isStandIn && index === 0 && (!isGuardedSeat(term) || isHolder(id)))
      return [{ personId: id }];
    const isTied = isGuardedSeat(term) || (role === "reviewer" && hasOtherOverseer(id));
    return isTied ? [coolingOff(id, from)] : [];
  });
}

type Correction = {
  readonly personId: string;
  readonly was: Pick<Person, "email" | "name">;
  readonly now: Pick<Person, "email" | "name">;
  /** Who entered or proposed it. */
  readonly by: string;
  readonly approvedBy: string | undefined;
  readonly day: LocalDate;
};

/**
 * The author of an address change may read the new mailbox. A person who approved the change under an
 * unchanged name has vouched for it.
 */
export function tiesOfCorrection({ personId, was, now, by, approvedBy, day }: Correction): Tie[] {
  const isVouchedFor = approvedBy === personId && was.name === now.name;
  return was.email === now.email || isVouchedFor ? [] : [coolingOff(by, day)];
}

/** Returns a person with further ties. Of several to one person, the longest is kept. */
export function withTies(person: Person, added: readonly Tie[]): Person {
  const shortestFirst = [...(person.ties ?? []), ...added]
    .filter(({ personId }) => personId !== person.id)
    .toSorted((a, b) => (a.until ?? "9999").localeCompare(b.until ?? "9999"));
  const ties = [...new Map(shortestFirst.map((tie) => [tie.personId, tie])).values()];
  return ties.length > 0 ? { ...person, ties } : person;
}
