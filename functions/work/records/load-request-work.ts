import { loadMergedAlliances, loadReviewedProvinces } from "#functions/nominations/eligibility/load-lineages.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { type ListedWork, markCut } from "#functions/who-may-act/asked/task.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { nationalProvince } from "#schemas/registry/register-row.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { listWork } from "../kinds.rules.ts";
import { type CutList, fromPage } from "./cut-list.ts";
import { maxRows, type PersonLists } from "./query-lists.ts";
import type { WorkDeps } from "./work-deps.ts";

type RequestWork = { readonly work: readonly ListedWork[]; readonly hasMoreAwards: boolean };

/** Loads the newcomers and earlier awards that wait for a confirmation. */
export async function loadRequestWork(
  deps: WorkDeps,
  viewer: Viewer,
  { reviewCount }: PersonLists,
): Promise<RequestWork> {
  const { registry, clock } = deps;
  if (!findViewerSeat(viewer, ["desk", "reviewer"])) return { work: [], hasMoreAwards: false };

  const reviewed = viewer.seats.filter(({ role }) => role === "reviewer");
  const alliances = await registry.findOrganisations(reviewed.map(({ organisationId }) => organisationId));
  const provinces = findViewerSeat(viewer, ["desk"]) ? undefined : alliances.map(({ province }) => province);
  const [joins, awards, ...merged] = await Promise.all([
    registry.listUnansweredJoinRequests(provinces),
    queryWaitingAwards(deps, viewer, reviewCount),
    ...alliances.map((alliance) => loadMergedAlliances(deps, alliance)),
  ]);
  const units = await registry.findOrganisations(awards.items.map(({ organisationId }) => organisationId));

  // A unit that ended before a merger keeps the name of its former province.
  const scopeOf = (unit: Organisation) => ({
    unit,
    allianceId: alliances.find((alliance, index) =>
      [alliance, ...(merged[index] ?? [])].some(({ province }) => province === unit.province),
    )?.id,
  });
  const ofJoins = joins.items.flatMap((unit) => listWork("join", scopeOf(unit), clock.now()));
  const ofAwards = awards.items.flatMap((entry) => {
    const unit = units.find(({ id }) => id === entry.organisationId);
    return unit ? listWork("earlierAward", { entry, ...scopeOf(unit) }, clock.now()) : [];
  });
  return {
    work: [...markCut(ofJoins, joins.next !== undefined), ...markCut(ofAwards, awards.hasMore)],
    hasMoreAwards: awards.hasMore,
  };
}

/** Reads the earlier awards that wait for a person's own seats. Those that have passed on to her are escalations. */
async function queryWaitingAwards(deps: WorkDeps, viewer: Viewer, reviewCount: number): Promise<CutList<EarlierAward>> {
  const reviewed = await loadReviewedProvinces(deps, viewer.seats);
  const provinces = findViewerSeat(viewer, ["desk"]) ? [nationalProvince, ...reviewed] : reviewed;
  const { items, hasMore } = fromPage(await deps.taskSources.listWaitingAwards(provinces, maxRows.earlierAwards));

  // For anyone but a reviewer, the earlier awards get only the rows that the reviews leave.
  const room = reviewed.length > 0 ? items.length : Math.max(0, maxRows.reviewsAndAwards - reviewCount);
  return { items: items.slice(0, room), hasMore: hasMore || items.length > room };
}
