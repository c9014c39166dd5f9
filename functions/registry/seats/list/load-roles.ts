import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { type Organisation, RoleName, type SeatHolder } from "#schemas/registry/registry.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { comparePersonNames, compareUnitNames } from "#schemas/values/name-order.ts";
import { normaliseUnitName } from "#schemas/values/normalise-text.ts";
import { type ListedRole, matchesRoleFilter, type RoleFilter } from "./role-filter.rules.ts";

type LoadedRoles = {
  readonly roles: readonly ListedRole[];
  /** True if more officers match than were loaded. */
  readonly hasMoreRoles: boolean;
  readonly alliances: readonly Organisation[];
};

/**
 * Loads the current role holders and their organisations. Officers number in the tens of thousands, so they are loaded
 * only by name search.
 */
export async function loadRoles(registry: Deps["registry"], filter: RoleFilter, day: LocalDate): Promise<LoadedRoles> {
  const { role, search, where } = filter;
  const searchesOfficers = (role === "" || role === "officer") && search.trim() !== "";
  const [officeHolders, officers, alliances, national] = await Promise.all([
    role === "officer" ? [] : registry.listNonOfficerHolders(day),
    searchesOfficers
      ? registry.searchHolders(search, day, { where, role: "officer" })
      : { holders: [], hasMore: false },
    registry.listAlliances(),
    registry.findOrganisations([nationalAllianceId]),
  ]);
  const holders = [...officeHolders, ...officers.holders];
  const known = [...alliances, ...national];
  const missingIds = holders
    .map(({ role: { organisationId } }) => organisationId)
    .filter((id) => !known.some((organisation) => organisation.id === id));
  const extraOrganisations = missingIds.length > 0 ? await registry.findOrganisations(missingIds) : [];
  const bodies = [...known, ...extraOrganisations];
  const roles = toListedRoles(holders, bodies, filter);
  return { roles, hasMoreRoles: officers.hasMore, alliances };
}

/** Builds the filtered rows of the role list, exact names first, then by organisation and role. */
function toListedRoles(
  holders: readonly SeatHolder[],
  bodies: readonly Organisation[],
  filter: RoleFilter,
): ListedRole[] {
  const names = new Map(bodies.map(({ id, name }) => [id, name]));
  const unconfirmedIds = new Set(
    bodies.filter((organisation) => !isListedOrganisation(organisation)).map(({ id }) => id),
  );
  const search = normaliseUnitName(filter.search);
  const isExact = ({ person }: ListedRole) => Number(normaliseUnitName(person) === search);
  const isNational = ({ organisationId }: ListedRole) => Number(organisationId === nationalAllianceId);
  return holders
    .filter(({ role }) => !unconfirmedIds.has(role.organisationId))
    .map(({ person, role }) => ({
      role: role.role,
      organisationId: role.organisationId,
      organisation: names.get(role.organisationId) ?? "",
      personId: person.id,
      person: person.name,
      email: person.email,
      from: role.from,
      until: role.until,
      isStandIn: role.isStandIn,
      signsAs: role.signsAs,
    }))
    .filter((listed) => matchesRoleFilter(listed, filter))
    .toSorted(
      (a, b) =>
        isExact(b) - isExact(a) ||
        isNational(b) - isNational(a) ||
        compareUnitNames(a.organisation, b.organisation) ||
        RoleName.options.indexOf(b.role) - RoleName.options.indexOf(a.role) ||
        comparePersonNames(a.person, b.person),
    );
}
