import { loadUnitAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { listClaimants } from "#schemas/rules/award-claims.rules.ts";
import { selectNamesakeAwards } from "#schemas/rules/award-history.rules.ts";
import { areNamesakes } from "#schemas/rules/decisions/namesake-dossiers.rules.ts";

/** Whether the unit has another person of the nominee's name, in any dossier or among its awards on record. */
export async function hasNamesake(
  deps: Pick<Deps, "nominations" | "registry">,
  nomination: Nomination,
): Promise<boolean> {
  const { nominee, ownerId } = nomination;
  if (nominee.kind !== "individual") return false;
  if (nominee.namesake !== undefined) return true;

  const [{ awards }, dossiers] = await Promise.all([
    loadUnitAwards(deps, nominee),
    mapInBatches([...new Set([ownerId, nominee.organisationId])], (id) => deps.nominations.listAllByOwner(id)),
  ]);
  const isOnRecord = listClaimants(nomination).some((claimant) => selectNamesakeAwards(claimant, awards).length > 0);
  return isOnRecord || dossiers.flat().some((other) => areNamesakes(nomination, other));
}
