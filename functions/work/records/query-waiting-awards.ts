import { loadMergedAlliances } from "#functions/nominations/eligibility/load-lineages.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { nationalProvince } from "#schemas/registry/register-row.ts";
import { type CutList, firstOf } from "./cut-list.ts";
import type { WorkDeps } from "./work-deps.ts";

export const maxWaitingAwards = 50;

/** Reads the earlier awards that wait for a person's own seats. Those that have passed on to her are escalations. */
export async function queryWaitingAwards(deps: WorkDeps, seats: Viewer["seats"]): Promise<CutList<EarlierAward>> {
  const reviewed = seats.filter(({ role }) => role === "reviewer").map(({ organisationId }) => organisationId);
  const alliances = await deps.registry.findOrganisations(reviewed);
  // An entry keeps the key of the province in which it began to wait.
  const merged = await Promise.all(alliances.map((alliance) => loadMergedAlliances(deps, alliance)));
  const provinces = [...alliances, ...merged.flat()].map(({ province }) => province);

  const isDesk = seats.some(({ role }) => role === "desk");
  return queryAwardsWaitingIn(deps, isDesk ? [nationalProvince, ...provinces] : provinces);
}

/** Reads the oldest entries that wait in any of these provinces. */
export function queryAwardsWaitingIn(
  { taskSources }: WorkDeps,
  provinces: readonly string[],
): Promise<CutList<EarlierAward>> {
  const since = ({ entered, sent = entered }: EarlierAward) => sent.at;
  return firstOf(maxWaitingAwards, async (limit) => {
    const lists = [...new Set(provinces)].map((province) => taskSources.listWaitingAwards(province, limit));
    return (await Promise.all(lists)).flat().toSorted((one, other) => since(one).localeCompare(since(other)));
  });
}
