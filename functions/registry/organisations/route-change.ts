import { readGuard } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SubmitCount } from "#functions/ports/nominations/nominations.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { isNationalUnit } from "#schemas/rules/registry/national-unit.rules.ts";
import { hasNominationsInProgress } from "./managed-provinces.ts";

type RouteChange = {
  /** The field whose change must wait for the unit's open dossiers. */
  readonly blockedField?: "heir" | "kind";
  readonly seenSubmitCount?: SubmitCount;
};

/** Checks an edit that takes a unit from a province to the national office, or back. Open dossiers cannot follow. */
export async function checkRouteChange(
  deps: Pick<Deps, "nominations">,
  unit: Organisation,
  existing: Organisation | undefined,
  successor: Organisation | undefined,
): Promise<RouteChange> {
  const crosses = (other: Organisation | undefined) => other && isNationalUnit(other) !== isNationalUnit(unit);
  if (!crosses(existing) && !crosses(successor)) return {};

  // The count is read before the list, so that the write fails on any submission that the list misses.
  const seenSubmitCount = await readGuard(() => deps.nominations.getSubmitCount(unit.id));
  if (crosses(existing)) {
    // A draft counts too, because the province could go on reading and writing it.
    const dossiers = await deps.nominations.listAllByOwner(unit.id);
    return dossiers.some(({ state }) => state !== "closed") ? { blockedField: "kind" } : { seenSubmitCount };
  }
  return (await hasNominationsInProgress(deps, unit.id)) ? { blockedField: "heir" } : { seenSubmitCount };
}
