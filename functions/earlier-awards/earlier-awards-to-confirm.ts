import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { findConfirmerSeat } from "./earlier-award.rules.ts";

/** An earlier award that waits for confirmation, with its organisation. Its page is `/earlier-awards/{id}`. */
export type EarlierAwardToConfirm = { readonly entry: EarlierAward; readonly unit: Organisation };

/**
 * Lists the earlier awards that the viewer may confirm, oldest first. The province is looked up on
 * each call, so waiting entries follow a merger.
 */
export async function listEarlierAwardsToConfirm(
  deps: Pick<Deps, "clock" | "earlierAwards" | "registry">,
  viewer: Viewer,
): Promise<EarlierAwardToConfirm[]> {
  if (!findViewerSeat(viewer, ["reviewer", "desk", "administrator"])) return [];
  const waiting = await deps.earlierAwards.listByState("waiting");
  const ids = [...new Set(waiting.map(({ organisationId }) => organisationId))];
  const scopes = await mapInBatches(await deps.registry.findOrganisations(ids), async (unit) => ({
    unit,
    allianceId: (await findResponsibleAlliance(deps, unit))?.allianceId,
  }));
  const judge = await loadJudge(deps, viewer);
  return waiting.flatMap((entry) => {
    const scope = scopes.find(({ unit }) => unit.id === entry.organisationId);
    return scope && findConfirmerSeat(judge, scope, entry) ? [{ entry, unit: scope.unit }] : [];
  });
}
