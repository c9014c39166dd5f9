import { loadLineages } from "#functions/nominations/eligibility/load-lineages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";
import { isAwardOfLineage, type SignedAward } from "./signed-awards.rules.ts";

/**
 * Returns the unit to link for each line of a decision. Where the file has no unit id (data formats 1 to 3), the stored
 * id must be that of the nomination, and the unit must bear the signed name.
 */
export async function resolveAwardeeUnits(
  deps: Pick<Deps, "nominations" | "registry">,
  lines: readonly SignedAward[],
): Promise<{ readonly units: (string | undefined)[]; readonly isContradicted: boolean }> {
  const unsigned = lines.filter(({ isUnitSigned, row }) => !isUnitSigned && row.organisationId);
  const known = await loadLineages(deps, [
    ...new Set(unsigned.flatMap(({ isCollective, row }) => (isCollective ? row.organisationId : []))),
  ]);
  const moved = await mapInBatches(unsigned, async (line) => {
    const nomination = await deps.nominations.find(line.nominationId);
    return nomination?.nominee.organisationId === line.row.organisationId ? [] : [line];
  });
  const movedLines = new Set(moved.flat());
  const isLinked = (line: SignedAward): boolean =>
    line.isUnitSigned
      ? line.isCollective
      : !movedLines.has(line) && isAwardOfLineage(line, organisationLineage(line.row.organisationId, known));
  return {
    units: lines.map((line) => (isLinked(line) ? line.row.organisationId : undefined)),
    isContradicted: movedLines.size > 0,
  };
}
