import type { Organisation, Person, PersonRole, RoleName } from "#schemas/registry/registry.ts";
import { normalisePersonForSearch } from "#schemas/values/normalise-text.ts";
import { isEditableOrganisation } from "../organisations/organisation.rules.ts";

/**
 * Reason that a person cannot be given a role. `named`: the address is registered under another name, so one of the two
 * is a mistake. `judges`: no one judges their own unit, so becoming its officer would silently disqualify a reviewer or
 * voter. `votes`: a person has one ballot, so a second alliance would lose its vote.
 */
export type RoleIneligibility = {
  readonly reason: "judges" | "named" | "votes";
  readonly name: string;
};

/**
 * Returns why a person, looked up by the entered email address, cannot be given roles at an organisation; undefined if
 * they can.
 */
export function findRoleIneligibility(
  person: Person,
  enteredName: string,
  currentSeats: readonly PersonRole[],
  target: { readonly organisation: Organisation; readonly roles: readonly RoleName[] },
): RoleIneligibility | undefined {
  const { name } = person;
  if (isNamedOtherwise(person, enteredName)) return { reason: "named", name };
  if (isEditableOrganisation(target.organisation) && currentSeats.some(({ role }) => role !== "officer"))
    return { reason: "judges", name };
  const votesElsewhere = currentSeats.some(
    ({ role, organisationId }) => role === "cluster-voter" && organisationId !== target.organisation.id,
  );
  return votesElsewhere && target.roles.includes("cluster-voter") ? { reason: "votes", name } : undefined;
}

/** The first administrator's name is their email address until they enter one, so any name may be theirs. */
export const isNamedOtherwise = ({ name, email }: Person, enteredName: string): boolean =>
  name !== email && normalisePersonForSearch(name) !== normalisePersonForSearch(enteredName);
