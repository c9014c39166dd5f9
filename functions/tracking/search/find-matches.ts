import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadManagedProvinces } from "#functions/registry/organisations/managed-provinces.ts";
import type { Organisation, SeatHolder } from "#schemas/registry/registry.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { matchesSearch, normaliseProvince } from "#schemas/values/normalise-text.ts";
import { isUnitName, type NameSearch, parseAllianceProvince } from "./search-text.rules.ts";

type MatchDeps = Pick<Deps, "clock" | "registry">;

export type Matches = {
  /** The units of that name with their successors, then the units whose officer has that name. */
  readonly units: readonly Organisation[];
  /** The people of that name in other roles, each with the organisation of the seat. */
  readonly holders: readonly (SeatHolder & { readonly organisation: Organisation })[];
  readonly hasMore: boolean;
};

const maxUnits = 10;

/** Finds units and people by name, or an alliance with its reviewers. A reviewer finds only those of the province. */
export async function findMatches(
  deps: MatchDeps,
  viewer: Viewer,
  { name: text, province: place }: NameSearch,
): Promise<Matches> {
  const { registry, clock } = deps;
  const managed = findDeskSeat(viewer) ? undefined : await loadManagedProvinces(deps, viewer);
  const provinces = place === undefined ? managed : [place].filter((one) => managed?.includes(one) ?? true);
  if (provinces?.length === 0) return { units: [], holders: [], hasMore: false };

  const alliance = await findNamedAlliance(deps, text);
  if (alliance && (provinces?.includes(alliance.province) ?? true)) {
    const seat = { role: "reviewer", organisationId: alliance.id } as const;
    const reviewers = await registry.listSeatHolders(seat, toLocalDate(clock.now()));
    return { units: [alliance], holders: reviewers.map((one) => ({ ...one, organisation: alliance })), hasMore: false };
  }

  return findUnitsAndPeople(deps, text, provinces);
}

/** Without `provinces`, it searches the whole country. */
async function findUnitsAndPeople(
  { registry, clock }: MatchDeps,
  text: string,
  provinces: readonly string[] | undefined,
): Promise<Matches> {
  const [named, found] = await Promise.all([
    registry.lookUpUnits(text, provinces),
    isUnitName(text) ? { holders: [], hasMore: false } : registry.searchHolders(text, toLocalDate(clock.now())),
  ]);
  const people = found.holders.filter(({ person }) => matchesSearch(person.name, text));
  const organisations = await registry.findOrganisations([
    ...new Set([
      ...people.map(({ role }) => role.organisationId),
      ...named.units.flatMap(({ mergedInto }) => mergedInto ?? []),
    ]),
  ]);

  const isInScope = ({ kind, province }: Organisation) =>
    !provinces || (kind !== "national-alliance" && provinces.includes(province));
  const findInScope = (id: string | undefined) => organisations.filter((one) => one.id === id && isInScope(one));
  const holders = people.flatMap((holder) =>
    findInScope(holder.role.organisationId).map((organisation) => ({ ...holder, organisation })),
  );
  const withSuccessors = named.units.filter(isInScope).flatMap((unit) => [unit, ...findInScope(unit.mergedInto)]);
  const ofOfficers = holders.flatMap(({ role, organisation }) => (role.role === "officer" ? [organisation] : []));
  const units = [...new Map([...withSuccessors, ...ofOfficers].map((unit) => [unit.id, unit])).values()];

  return {
    units: units.slice(0, maxUnits),
    holders: holders.filter(({ role }) => role.role !== "officer"),
    hasMore: named.hasMore || found.hasMore || units.length > maxUnits,
  };
}

/** A former province means its successor. */
async function findNamedAlliance({ registry, clock }: MatchDeps, text: string): Promise<Organisation | undefined> {
  const wanted = parseAllianceProvince(text);
  if (wanted === undefined) return undefined;
  const alliances = await registry.listAlliances();
  const named = alliances.find(({ province }) => normaliseProvince(province) === wanted);
  return named && (successorsOn(alliances, toLocalDate(clock.now())).get(named.id) ?? named);
}
