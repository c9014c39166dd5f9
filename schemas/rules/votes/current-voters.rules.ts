import { nationalAllianceId } from "../../catalogue/national-alliance.ts";
import type { Organisation } from "../../registry/registry.ts";
import type { Candidate, Session, Voter } from "../../votes/session.ts";

/** The fields of a voter that belong to the person rather than the seat. */
export type VoterIdentity = Pick<Voter, "personId" | "name" | "email" | "recusedFrom">;

/**
 * Returns a seat's voter entry with a new holder, whose own recusals replace the previous holder's.
 */
export const withSeatHolder = (
  voter: Voter,
  { personId, name, email, recusedFrom }: VoterIdentity,
): Voter => ({
  ...voter,
  personId,
  name,
  email,
  recusedFrom: [...recusedFrom],
});

/**
 * Returns the session with each seat's current holder in the electorate, even if that holder cannot
 * vote in the current round.
 */
export const withCurrentHolders = (session: Session): Session => ({
  ...session,
  electorate: session.electorate.map((listedVoter) => {
    const last = session.passed?.findLast(({ memberId }) => memberId === listedVoter.personId);
    return last ? withSeatHolder(listedVoter, last) : listedVoter;
  }),
});

/**
 * Returns the ids of the nominees on which a person may not vote: those from one of the person's
 * organisations or their provinces. The national alliance's own province does not count.
 * Nor does any province in a bloc, whose members all share one.
 */
export const findRecusals = (
  ownOrganisations: readonly Pick<Organisation, "id" | "province">[],
  nominees: readonly Pick<Candidate, "nominationId" | "organisationId" | "province">[],
  { allianceId }: Pick<Session, "allianceId"> = {},
): string[] => {
  const organisations = new Set(ownOrganisations.map(({ id }) => id));
  const provinces = new Set(
    ownOrganisations
      .filter(({ id }) => allianceId === undefined && id !== nationalAllianceId)
      .map(({ province }) => province),
  );
  return nominees
    .filter(
      ({ organisationId, province }) =>
        organisations.has(organisationId) || provinces.has(province),
    )
    .map(({ nominationId }) => nominationId);
};
