import { nationalAllianceId } from "../../catalogue/national-alliance.ts";
import type { Organisation } from "../../registry/registry.ts";
import { mayBeSameSpelling, stripTitles } from "../../values/normalise-text.ts";
import type { Candidate, Session, Voter } from "../../votes/session.ts";
import { belongsToProvince } from "../registry/national-unit.rules.ts";

/** The fields of a voter that belong to the person rather than the seat. */
export type VoterIdentity = Pick<Voter, "personId" | "name" | "email" | "recusedFrom">;

/** Returns a seat's voter entry with a new holder, whose own recusals replace the previous holder's. */
export const withSeatHolder = (voter: Voter, { personId, name, email, recusedFrom }: VoterIdentity): Voter => ({
  ...voter,
  personId,
  name,
  email,
  recusedFrom: [...recusedFrom],
});

/**
 * Returns the session with each seat's current holder in the electorate, even if that holder cannot vote in the current
 * round.
 */
export const withCurrentHolders = (session: Session): Session => ({
  ...session,
  electorate: session.electorate.map((listedVoter) => {
    const last = session.passed?.findLast(({ memberId }) => memberId === listedVoter.personId);
    return last ? withSeatHolder(listedVoter, last) : listedVoter;
  }),
});

type VotingUnit = Pick<Organisation, "id" | "kind" | "province"> & Partial<Pick<Organisation, "predecessors">>;

type Named = Pick<Voter, "name" | "personId">;

/** Whether a person is a candidate or wrote its dossier. A name also finds their other accounts. */
export const isRecusedByName = (
  { personId, name }: Named,
  { recusedPeople = [] }: Pick<Candidate, "recusedPeople">,
): boolean =>
  recusedPeople.some(
    (other) => other.personId === personId || mayBeSameSpelling(stripTitles(other.name), stripTitles(name)),
  );

/**
 * Returns the ids of the nominees on which a person may not vote: those that recuse the person by name, and those from
 * one of the person's organisations or their provinces.
 */
export function findRecusals(
  person: Named,
  ownOrganisations: readonly VotingUnit[],
  nominees: readonly Candidate[],
  { allianceId }: Pick<Session, "allianceId"> = {},
): string[] {
  const isOwn = (nominee: Candidate) => ownOrganisations.some((unit) => isOwnNominee(unit, nominee, { allianceId }));
  return nominees
    .filter((nominee) => isOwn(nominee) || isRecusedByName(person, nominee))
    .map(({ nominationId }) => nominationId);
}

/**
 * Whether a nominee comes from an organisation, from one that merges into it, or from its province. The national alliance
 * counts as none, since the whole council belongs to it. Nor does any province in a bloc, whose members all share one.
 * A national unit has no province, whether it is the voter's or the nominee's.
 */
export function isOwnNominee(
  unit: VotingUnit,
  { organisationId, province, isNational }: Pick<Candidate, "isNational" | "organisationId" | "province">,
  { allianceId }: Pick<Session, "allianceId">,
): boolean {
  if (unit.id === nationalAllianceId || organisationId === nationalAllianceId) return false;

  const isOfUnit = [unit.id, ...(unit.predecessors ?? [])].includes(organisationId);
  return isOfUnit || (allianceId === undefined && !isNational && belongsToProvince(unit, province));
}
