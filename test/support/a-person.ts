import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Person, PersonRole, RoleName } from "#schemas/registry/registry.ts";

/** Builds a person whose name and mailbox follow from the id. */
export const aPerson = (id: string, overrides: Partial<Person> = {}): Person => ({
  id,
  name: `Lê ${id}`,
  email: `${id}@vca.example`,
  ...overrides,
});

/** Builds a person's term in a role, by default at the national Alliance. */
export const aTerm = (personId: string, role: RoleName, organisationId: string = nationalAllianceId): PersonRole => ({
  personId,
  role,
  organisationId,
  from: "2020-01-01",
});

/** Makes a term that of a stand-in. The holder who named her comes first, and then those who approved. */
export const asStandIn = (term: PersonRole, ...givenBy: string[]): PersonRole => ({
  ...term,
  isStandIn: true,
  givenBy,
});
