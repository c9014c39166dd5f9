import type { Organisation } from "../../../schemas/registry/registry.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { matchesSearch, normaliseUnitName } from "../../../schemas/values/normalise-text.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { findDeskSeat } from "../../platform/pure/permissions.ts";
import type { Deps } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry/registry.ts";
import { loadManagedProvinces } from "../../registry/organisations/managed-provinces.ts";

type MatchDeps = Pick<Deps, "clock" | "registry">;

type Matches = {
  /** The units of that name, then the units whose officer has that name. */
  readonly units: readonly Organisation[];
  /** The people of that name in other roles, each with the organisation of the seat. */
  readonly holders: readonly (SeatHolder & { readonly organisation: Organisation })[];
  readonly hasMore: boolean;
};

const maxUnits = 10;

/** Finds units and people by name. A reviewer finds only those of the province. */
export async function findMatches(deps: MatchDeps, viewer: Viewer, text: string): Promise<Matches> {
  const { registry, clock } = deps;
  const provinces = findDeskSeat(viewer) ? undefined : await loadManagedProvinces(deps, viewer);
  const [named, found] = await Promise.all([
    provinces ? findUnitsIn(deps, provinces, text) : findUnitsAnywhere(deps, text),
    registry.searchHolders(text, toLocalDate(clock.now())),
  ]);
  const people = found.holders.filter(({ person }) => matchesSearch(person.name, text));
  const organisations = await registry.findOrganisations([
    ...new Set(people.map(({ role }) => role.organisationId)),
  ]);
  const holders = people.flatMap((holder) => {
    const organisation = organisations.find(({ id }) => id === holder.role.organisationId);
    const isInScope =
      !provinces ||
      (organisation?.kind !== "national-alliance" &&
        provinces.includes(organisation?.province ?? ""));
    return organisation && isInScope ? [{ ...holder, organisation }] : [];
  });
  const ofOfficers = holders.flatMap(({ role, organisation }) =>
    role.role === "officer" ? [organisation] : [],
  );
  const units = [
    ...new Map([...named.units, ...ofOfficers].map((unit) => [unit.id, unit])).values(),
  ];
  return {
    units: units.slice(0, maxUnits),
    holders: holders.filter(({ role }) => role.role !== "officer"),
    hasMore: named.hasMore || found.hasMore || units.length > maxUnits,
  };
}

/**
 * Only the end of a name is indexed, and a caller leaves out its middle: "HTX Pô Kô" for "HTX nông
 * nghiệp Công bằng Pô Kô". So the last two words are looked up if the whole text finds nothing.
 */
async function findUnitsAnywhere({ registry }: MatchDeps, text: string) {
  const whole = await registry.searchAllUnits(text, "end");
  if (whole.units.length > 0) return whole;
  const words = normaliseUnitName(text).split(" ");
  const end = words
    .filter((word) => word !== "htx")
    .slice(-2)
    .join(" ");
  const { units, hasMore } = await registry.searchAllUnits(end, "end");
  return { units: units.filter(({ name }) => matchesSearch(name, text)), hasMore };
}

async function findUnitsIn(
  { registry, clock }: MatchDeps,
  provinces: readonly string[],
  text: string,
) {
  const today = toLocalDate(clock.now());
  const found = await Promise.all(provinces.map((one) => registry.searchUnits(one, today, text)));
  const ids = found.flatMap(({ names }) => names).map(({ id }) => id);
  const units = await registry.findOrganisations(ids.slice(0, maxUnits));
  return {
    units: units.filter(({ kind }) => kind !== "national-alliance"),
    hasMore: ids.length > maxUnits,
  };
}
