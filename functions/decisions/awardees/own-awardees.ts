import { mayReadNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { loadLineages } from "#functions/nominations/eligibility/load-lineages.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Id } from "#schemas/primitives.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";

type AwardeeDeps = Pick<Deps, "decisions" | "nominations" | "registry">;

/** Loads the awardees whose dossiers the viewer may read, or throws `Forbidden`. Undefined for the desk, which gets all. */
export async function loadOwnAwardeeIds(
  deps: AwardeeDeps,
  viewer: Viewer,
  decisionId: Id | undefined,
): Promise<Id[] | undefined> {
  if (findDeskSeat(viewer)) return undefined;

  const ids = await listReadableAwardeeIds(deps, viewer, decisionId);
  if (ids.length === 0) throw new Forbidden("The decision lists none of the viewer's awardees");
  return ids;
}

/** Looks only among the awardees of the viewer's own units and provinces, and of their predecessors. */
export async function listReadableAwardeeIds(
  deps: AwardeeDeps,
  viewer: Viewer,
  decisionId: Id | undefined,
): Promise<Id[]> {
  const seatIds = viewer.seats.map(({ organisationId }) => organisationId);
  const officerUnitIds = viewer.seats.flatMap(({ role, organisationId }) => (role === "officer" ? organisationId : []));
  const [decision, alliances, units] = await Promise.all([
    decisionId === undefined ? undefined : deps.decisions.find(decisionId),
    deps.registry.listAlliances(),
    loadLineages(deps, officerUnitIds),
  ]);

  const alliancesById = new Map(alliances.map((alliance) => [alliance.id, alliance]));
  const provinces = seatIds.flatMap((id) => organisationLineage(id, alliancesById)).map(({ province }) => province);
  const unitIds = [...seatIds, ...units.keys()];
  // Narrowed first, so that a national list costs only the reads of one province.
  const candidates = await deps.nominations.findMany(
    (decision?.awardees ?? [])
      .filter(({ nominee, province }) => unitIds.includes(nominee.organisationId) || provinces.includes(province))
      .map(({ nominationId }) => nominationId),
  );

  const ids: Id[] = [];
  for (const candidate of candidates) if (await mayReadNomination(deps, viewer, candidate)) ids.push(candidate.id);
  return ids;
}
