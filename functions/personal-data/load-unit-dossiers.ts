import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadSuccessors } from "#functions/registry/organisations/load-successors.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";

type DossierDeps = Pick<Deps, "nominations" | "registry">;

export type UnitDossiers = {
  /** Those whose nominee belongs to the unit. */
  readonly made: readonly Nomination[];
  /** Those that name the unit's head. */
  readonly headed: readonly Nomination[];
};

/**
 * Loads the dossiers about a unit's people, for a request by the person of that name. A merger gives a dossier another
 * owner, but its people stay the unit's.
 */
export async function loadUnitDossiers(deps: DossierDeps, unit: Organisation, name: string): Promise<UnitDossiers> {
  const [chain, byNominee] = await Promise.all([loadPossibleOwners(deps, unit), findOwnersByNominee(deps, unit, name)]);
  const owners = [...new Set([...chain, ...byNominee])];
  const owned = (await mapInBatches(owners, (id) => deps.nominations.listAllByOwner(id))).flat();

  const withHead = owned.filter(({ head }) => head);
  const headUnitIds = await mapInBatches(withHead, (nomination) => findHeadUnitId(deps, nomination));
  return {
    made: owned.filter(({ nominee }) => nominee.organisationId === unit.id),
    headed: withHead.filter((_, index) => headUnitIds[index] === unit.id),
  };
}

/** A dossier stays with the owner under which it ended, which may be any link in a chain of mergers. */
async function loadPossibleOwners(deps: DossierDeps, unit: Organisation): Promise<string[]> {
  const successors =
    unit.kind === "provincial-alliance" ? await loadLaterAlliances(deps, unit) : await loadSuccessors(deps, unit);
  return [unit, ...successors].map(({ id }) => id);
}

/** When a merger is undone, a dossier stays with the former successor, to which no record of the unit leads any more. */
async function findOwnersByNominee(deps: DossierDeps, unit: Organisation, name: string): Promise<string[]> {
  const alliances = await deps.registry.listAlliances();
  const known = new Map(alliances.map((one) => [one.id, one]));
  // The search gives only its first matches, so namesakes from other provinces must not count.
  const allianceIds = alliances
    .filter(({ province }) => province === unit.province)
    .flatMap((alliance) => organisationLineage(alliance.id, known).map(({ id }) => id));

  const { items } = await deps.nominations.searchByNominee(name, [...new Set([...allianceIds, nationalAllianceId])]);
  return items.filter(({ nominee }) => nominee.organisationId === unit.id).map(({ ownerId }) => ownerId);
}

/** A merged alliance does not name its successor. */
async function loadLaterAlliances({ registry }: DossierDeps, alliance: Organisation): Promise<Organisation[]> {
  const alliances = await registry.listAlliances();
  const known = new Map(alliances.map((one) => [one.id, one]));
  return alliances.filter((later) => organisationLineage(later.id, known).some(({ id }) => id === alliance.id));
}

/** A successor that takes a dossier over may ask its own head to confirm it. */
async function findHeadUnitId({ nominations }: DossierDeps, { id, nominee, ownerId }: Nomination): Promise<string> {
  if (ownerId === nominee.organisationId) return ownerId;

  const { actor } = (await nominations.listEvents(id)).findLast(({ kind }) => kind === "report-asked") ?? {};
  const isAskedByOwner = actor?.kind === "person" && (actor.role === "officer" || actor.organisationId === ownerId);
  return isAskedByOwner ? actor.organisationId : nominee.organisationId;
}
