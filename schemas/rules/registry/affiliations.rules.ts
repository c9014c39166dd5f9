import { seatRules } from "../../catalogue/seat-rules.ts";
import type { LocalDate } from "../../primitives.ts";
import type { Person, PersonRole, Affiliation } from "../../registry/registry.ts";
import { isInForce } from "../../values/dates.ts";
import { isSameAddress } from "./address.rules.ts";
import { isGuardedSeat } from "./seat-log.rules.ts";

const coolingOff = (personId: string, from: LocalDate): Affiliation => ({
  personId,
  until: new Date(Date.parse(from) + (seatRules.coolingOffDays - 1) * 86_400_000).toISOString().slice(0, 10),
});

/** Whether an appointment can affiliate its holder. Appointing officers is a reviewer's daily work. */
export const mayAffiliate = ({ givenBy = [], isStandIn, role }: PersonRole): boolean =>
  givenBy.length > 0 && (isStandIn === true || role !== "officer");

/**
 * Returns the affiliations that an appointment gives its holder. `terms` are those at its organisation and at the
 * national alliance.
 */
export function affiliationsOfAppointment(term: PersonRole, terms: readonly PersonRole[]): Affiliation[] {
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
        other.personId !== id && (other.role === "desk" || other.role === "administrator") && isInForce(other, from),
    );
  // The first chose the holder. Any other approved the choice.
  return givenBy.flatMap((id, index): Affiliation[] => {
    if (isStandIn && index === 0 && (!isGuardedSeat(term) || isHolder(id))) return [{ personId: id }];
    const isAffiliated = isGuardedSeat(term) || (role === "reviewer" && hasOtherOverseer(id));
    return isAffiliated ? [coolingOff(id, from)] : [];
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
 * The author of an address change may read the new mailbox. A person who approved the change under an unchanged name
 * has vouched for it.
 */
export function affiliationsOfCorrection({ personId, was, now, by, approvedBy, day }: Correction): Affiliation[] {
  const isVouchedFor = approvedBy === personId && was.name === now.name;
  return isSameAddress(was.email, now.email) || isVouchedFor ? [] : [coolingOff(by, day)];
}

/** The leaver may still know the password of the mailbox that she left to her successor. */
export const affiliationOfPassedMailbox = (leaverId: string, day: LocalDate): Affiliation => coolingOff(leaverId, day);

/** Returns a person with further affiliations. Of several to one person, the longest is kept. */
export function withAffiliations(person: Person, added: readonly Affiliation[]): Person {
  const shortestFirst = [...(person.ties ?? []), ...added]
    .filter(({ personId }) => personId !== person.id)
    .toSorted((a, b) => (a.until ?? "9999").localeCompare(b.until ?? "9999"));
  const affiliations = [...new Map(shortestFirst.map((affiliation) => [affiliation.personId, affiliation])).values()];
  return affiliations.length > 0 ? { ...person, ties: affiliations } : person;
}
