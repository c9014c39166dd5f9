import { nationalAllianceId } from "../catalogue/national-alliance.ts";
import type { Organisation } from "../registry.ts";
import type { Candidate, Session, Voter } from "../session.ts";

/** Somebody as the voter of a seat, besides what the seat itself says. */
export type Holder = Pick<Voter, "personId" | "name" | "email" | "recusedFrom">;

/** A seat with its next voter, who is recused as a person and not as the one before. */
export const heldBy = (voter: Voter, { personId, name, email, recusedFrom }: Holder): Voter => ({
  ...voter,
  personId,
  name,
  email,
  recusedFrom: [...recusedFrom],
});

/** The members as their seats are held now, whoever may still vote for them in the open round. */
export const asHeld = (session: Session): Session => ({
  ...session,
  electorate: session.electorate.map((listed) => {
    const last = session.passed?.findLast(({ memberId }) => memberId === listed.personId);
    return last ? heldBy(listed, last) : listed;
  }),
});

/**
 * The nominees on whom somebody may not vote: those of an own organisation, or of a province where
 * an own organisation is. The seat of the national alliance is no province of its members.
 */
export const recusedFrom = (
  own: readonly Pick<Organisation, "id" | "province">[],
  nominees: readonly Pick<Candidate, "nominationId" | "organisationId" | "province">[],
): string[] => {
  const organisations = new Set(own.map(({ id }) => id));
  const provinces = new Set(
    own.filter(({ id }) => id !== nationalAllianceId).map(({ province }) => province),
  );
  return nominees
    .filter(
      ({ organisationId, province }) =>
        organisations.has(organisationId) || provinces.has(province),
    )
    .map(({ nominationId }) => nominationId);
};
