import type { Instant, LocalDate } from "../../primitives.ts";
import type { Account, PersonRole } from "../../registry/registry.ts";
import { toLocalDate } from "../../values/dates.ts";
import { mayBeSamePerson } from "./same-person.rules.ts";
import { isDecidingRole } from "./seat-log.rules.ts";

type Affiliated = Pick<Account, "id" | "ties">;

/** The account's id, and those of the holders who may control it as their stand-in. */
export const identitiesOf = ({ id, ties: affiliations = [] }: Affiliated): string[] => [
  id,
  ...affiliations.filter(({ until }) => until === undefined).map(({ personId }) => personId),
];

/**
 * Whether two accounts count as one person for good: they share a name or a mailbox, or are a holder and that holder's
 * stand-ins.
 */
export const areOnePerson = (a: Account, b: Account): boolean =>
  mayBeSamePerson(a, b) || identitiesOf(a).some((id) => identitiesOf(b).includes(id));

/**
 * The rule for every second approval, confirmation and reading: the two accounts are not one person, and neither has
 * recently appointed the other or changed the other's address. `at` is the time of the first of their two acts, so
 * waiting does not end an affiliation.
 */
export const areIndependent = (a: Account, b: Account, at: Instant): boolean =>
  !mayBeSamePerson(a, b) && !areAffiliated(a, b, toLocalDate(at));

function areAffiliated(a: Affiliated, b: Affiliated, day: LocalDate): boolean {
  const mayControl = (other: Affiliated, { ties = [] }: Affiliated) =>
    ties.some(({ personId, until = day }) => until >= day && identitiesOf(other).includes(personId));
  return a.id === b.id || mayControl(a, b) || mayControl(b, a);
}

/**
 * Whether a person's seats keep a further one from affiliating them. Otherwise an administrator could disqualify any
 * approver by making them a reviewer.
 */
export const holdsDecidingSeat = (heldTerms: readonly PersonRole[]): boolean =>
  heldTerms.some(({ role, isStandIn }) => isDecidingRole(role) && !isStandIn);

type Naming = {
  readonly standIn: Affiliated;
  readonly namer: Affiliated;
  /** The stand-in's terms that are in force at the naming. */
  readonly heldTerms: readonly PersonRole[];
  readonly day: LocalDate;
};

/**
 * Whether a stand-in is known to be somebody other than the namer, so that no affiliation arises. An officer's seat
 * proves nothing, because one reviewer can create it.
 */
export const isIndependentStandIn = ({ standIn, namer, heldTerms, day }: Naming): boolean =>
  heldTerms.some(({ role, isStandIn }) => role !== "officer" && !isStandIn) && !areAffiliated(standIn, namer, day);
