import { loadReviewedProvinces } from "#functions/nominations/eligibility/load-lineages.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { nationalProvince } from "#schemas/registry/register-row.ts";
import { type CutList, fromPage } from "./cut-list.ts";
import type { WorkDeps } from "./work-deps.ts";

export const maxWaitingAwards = 50;

/** Reads the earlier awards that wait for a person's own seats. Those that have passed on to her are escalations. */
export async function queryWaitingAwards(deps: WorkDeps, seats: Viewer["seats"]): Promise<CutList<EarlierAward>> {
  const provinces = await loadReviewedProvinces(deps, seats);
  const isDesk = seats.some(({ role }) => role === "desk");
  return queryAwardsWaitingIn(deps, isDesk ? [nationalProvince, ...provinces] : provinces);
}

/** Reads the oldest entries that wait in any of these provinces. */
export async function queryAwardsWaitingIn(
  { taskSources }: WorkDeps,
  provinces: readonly string[],
): Promise<CutList<EarlierAward>> {
  return fromPage(await taskSources.listWaitingAwards(provinces, maxWaitingAwards));
}
