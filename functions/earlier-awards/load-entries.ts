import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { loadLineages } from "#functions/nominations/eligibility/load-lineages.ts";
import { loadFormerWordings, loadUnitAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isOpenEntry, listFormerWordings, toPastAward } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { Id, Slug } from "#schemas/primitives.ts";
import type { Organisation, PastAward, PersonRole } from "#schemas/registry/registry.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";
import { findSameAward, selectOwnAwards } from "#schemas/rules/same-award.rules.ts";
import { findEntrySeat, type UnitScope } from "./earlier-award.rules.ts";

type EntryDeps = Pick<Deps, "clock" | "earlierAwards" | "registry">;

/** A unit whose earlier awards the viewer may see, and the seat that allows it. */
export type UnitAccess = UnitScope & { readonly seat: PersonRole };

const findAccess = async (
  deps: EntryDeps,
  viewer: Viewer,
  unit: Organisation | undefined,
): Promise<UnitAccess | undefined> => {
  if (!unit) return undefined;
  const scope = { unit, allianceId: (await findResponsibleAlliance(deps, unit))?.allianceId };
  const seat = findEntrySeat(viewer, scope);
  return seat && { ...scope, seat };
};

/** Loads the unit named in a URL. Throws `NotFound` unless the viewer may see its entries. */
export async function loadUnitAccess(deps: EntryDeps, viewer: Viewer, rawId: string | undefined): Promise<UnitAccess> {
  const { data: id } = Slug.safeParse(rawId);
  const unit = id === undefined ? undefined : await deps.registry.findOrganisation(id);
  const access = await findAccess(deps, viewer, unit);
  if (!access) throw new NotFound("The unit was not found among those of the viewer");
  return access;
}

/**
 * Loads the entry named in a URL, for a viewer of its unit or of a unit that it merged into. Throws
 * `NotFound` for anyone else.
 */
export async function loadEntry(
  deps: EntryDeps,
  viewer: Viewer,
  rawId: string | undefined,
): Promise<UnitAccess & { readonly entry: EarlierAward }> {
  const { data: id } = Id.safeParse(rawId);
  const entry = id === undefined ? undefined : await deps.earlierAwards.find(id);
  if (!entry) throw new NotFound("The URL names no earlier award");
  const own = await findAccess(deps, viewer, await deps.registry.findOrganisation(entry.organisationId));
  if (own) return { ...own, entry };
  const ids = viewer.seats.map(({ organisationId }) => organisationId);
  const known = await loadLineages(deps, ids);
  const successorId = ids.find((candidate) =>
    organisationLineage(candidate, known).some((unit) => unit.id === entry.organisationId),
  );
  return { ...(await loadUnitAccess(deps, viewer, successorId)), entry };
}

/** Lists the entries of a unit and of its predecessors, newest first. */
export async function listUnitEntries(deps: EntryDeps, unitId: string): Promise<EarlierAward[]> {
  const lineage = organisationLineage(unitId, await loadLineages(deps, [unitId]));
  const entries = await mapInBatches(lineage, ({ id }) => deps.earlierAwards.listByOrganisation(id));
  return entries.flat().toSorted((a, b) => b.entered.at.localeCompare(a.entered.at));
}

/** Finds an entry's award in the nominee's history, or among the given entries that are still open. */
export async function findRecordedDuplicate(
  deps: EntryDeps,
  entry: EarlierAward,
  others: readonly EarlierAward[] = [],
): Promise<PastAward | undefined> {
  const nominee = {
    kind: entry.nomineeKind,
    name: entry.nominee,
    namesake: entry.namesake,
    organisationId: entry.organisationId,
  };
  const { awards, names } = await loadUnitAwards(deps, nominee);
  const records = [...awards, ...others.filter(isOpenEntry).map(toPastAward)].filter(
    (past) => !past.entry || ![entry.id, entry.corrects?.before.entryId].includes(past.entry.id),
  );
  const find = (record: PastAward, among: readonly PastAward[]) =>
    findSameAward(record, selectOwnAwards({ ...nominee, name: record.nominee }, among, names));
  // A registry file may have listed the line before its paper was recorded.
  const [before] = listFormerWordings([entry]);
  if (before)
    return (
      find(toPastAward(entry), records) ??
      find(
        before,
        records.filter((past) => !past.entry),
      )
    );
  // A recorded paper may rightly list the name that another of its lines has lost.
  if (entry.source) return find(toPastAward(entry), records);
  // As in `listFormerWordings`, the mark of a revocation makes the old name match only its own paper.
  const renamed = awards.flatMap(({ correctedTo, ...past }) =>
    correctedTo === undefined ? [] : { ...past, revokedBy: correctedTo },
  );
  return find(toPastAward(entry), [...records, ...renamed, ...(await loadFormerWordings(deps, awards))]);
}
