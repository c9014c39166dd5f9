import { nationalAllianceId } from "../../catalogue/national-alliance.ts";
import type { Nominee } from "../../nominations/nomination.ts";
import type { Person, PersonRole } from "../../registry/registry.ts";
import { mayBeSameSpelling, stripTitles } from "../../values/normalise-text.ts";

/** Whom a nomination or an entered award concerns. A `Nomination` is one. */
export type Case = {
  readonly nominee: Pick<Nominee, "kind" | "name" | "organisationId">;
  /** Another spelling of the nominee's name. */
  readonly correctedName?: string | undefined;
  readonly ownerId: string;
  readonly allianceId: string | undefined;
};

/** A person who would decide, with today's seats. `loadJudge` adds those for whom they stand in. */
export type Judge = {
  readonly person: Person;
  readonly seats: readonly PersonRole[];
  readonly standsInFor?: readonly Judge[];
};

/**
 * Whether a person has a seat at the nominee's or the nominating unit, is the nominee, or stands in for such a person.
 * The national Alliance judges its own people, so there only an officer's seat counts.
 */
export function isOwnCase(subject: Case, judge: Judge, { admitsReviewers = false } = {}): boolean {
  const isBarring = ({ role, organisationId }: PersonRole) =>
    [subject.nominee.organisationId, subject.ownerId].includes(organisationId) &&
    (organisationId === nationalAllianceId ? role === "officer" : !(admitsReviewers && role === "reviewer"));
  return [judge, ...(judge.standsInFor ?? [])].some((one) => one.seats.some(isBarring) || isNominee(subject, one));
}

/**
 * For the desk's acts and for entries a reviewer's seat alone bars nobody: a province's only administrator often has
 * one. Those acts are to answer an objection, read who objected, lift a freeze, resolve a duplicate, reassign an
 * appraisal, cancel an amendment, admit a unit late and confirm an earlier award.
 */
export const isOwnDeskCase = (subject: Case, judge: Judge): boolean =>
  isOwnCase(subject, judge, { admitsReviewers: true });

/** A name alone may be a namesake's. The national Alliance and its departments count as one unit. */
function isNominee({ nominee, correctedName, allianceId }: Case, { person, seats }: Judge): boolean {
  const unitIds = [nominee.organisationId, ...(allianceId === nationalAllianceId ? [allianceId] : [])];
  return (
    nominee.kind === "individual" &&
    seats.some(({ organisationId }) => unitIds.includes(organisationId)) &&
    bearsName(person, [nominee.name, correctedName])
  );
}

const bearsName = (person: Person, names: readonly (string | undefined)[]): boolean =>
  names.some((name) => name !== undefined && mayBeSameSpelling(stripTitles(name), stripTitles(person.name)));

/** Whether the nomination of somebody with these names must be read to rule out a person's own case. */
export const mayBeOwnCase = (names: readonly (string | undefined)[], judge: Judge): boolean =>
  [judge, ...(judge.standsInFor ?? [])].some(
    ({ person, seats }) =>
      seats.some(({ role, organisationId }) => role === "officer" || organisationId !== nationalAllianceId) ||
      bearsName(person, names),
  );

/** The ids of those who named a stand-in. The chairman is left out, because no other deputy may be there to sign. */
export const listPrincipalIds = (seats: readonly PersonRole[]): string[] =>
  seats.flatMap(({ role, isStandIn, givenBy = [] }) => (isStandIn && role !== "chairman" ? givenBy.slice(0, 1) : []));
