import type { Deps } from "#functions/ports/deps.ts";
import type { Organisation, Seat } from "#schemas/registry/registry.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

type LineageDeps = Pick<Deps, "clock" | "registry">;

/** Loads organisations and all their predecessors from mergers, one generation per query. */
export async function loadLineages(
  { registry }: Pick<Deps, "registry">,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Organisation>> {
  const known = new Map<string, Organisation>();
  let pendingIds: readonly string[] = ids;
  while (pendingIds.length > 0) {
    const found = await registry.findOrganisations(pendingIds);
    for (const organisation of found) known.set(organisation.id, organisation);
    pendingIds = found.flatMap(({ predecessors }) => predecessors).filter((id) => !known.has(id));
  }
  return known;
}

/** Loads the alliances whose open work an alliance has taken over, through any number of mergers. */
export async function loadMergedAlliances(
  deps: LineageDeps,
  { kind, from, predecessors }: Organisation,
): Promise<Organisation[]> {
  if (kind !== "provincial-alliance" || from > toLocalDate(deps.clock.now())) return [];
  const known = await loadLineages(deps, predecessors);
  return predecessors.flatMap((id) => organisationLineage(id, known));
}

/** Loads the provinces of the alliances that somebody reviews for, and of those that have merged into them. */
export async function loadReviewedProvinces(deps: LineageDeps, seats: readonly Seat[]): Promise<string[]> {
  const reviewed = seats.filter(({ role }) => role === "reviewer").map(({ organisationId }) => organisationId);
  const alliances = await deps.registry.findOrganisations(reviewed);
  const merged = await Promise.all(alliances.map((alliance) => loadMergedAlliances(deps, alliance)));
  return [...alliances, ...merged.flat()].map(({ province }) => province);
}

/** Finds the seat at the alliance that another one has merged into. */
export async function findSuccessorSeat<Held extends Seat>(
  deps: LineageDeps,
  seats: readonly Held[],
  allianceId: string,
): Promise<Held | undefined> {
  const own = await deps.registry.findOrganisations(seats.map((seat) => seat.organisationId));
  const merged = await Promise.all(own.map((one) => loadMergedAlliances(deps, one)));
  const successor = own.find((_, index) => merged[index]?.some(({ id }) => id === allianceId));
  return seats.find(({ organisationId }) => organisationId === successor?.id);
}
