import { loadReviewedProvinces } from "#functions/nominations/eligibility/load-lineages.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import { waitingAwardsPerPage } from "#functions/ports/registry/earlier-awards.ts";
import { findConfirmerSeat } from "#functions/who-may-act/earlier-awards/confirmer.rules.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { loadUnitScopes } from "./load-entries.ts";

/** An earlier award that waits for confirmation, with its organisation. Its page is `/earlier-awards/{id}`. */
export type EarlierAwardToConfirm = { readonly entry: EarlierAward; readonly unit: Organisation };

/**
 * Lists the earlier awards that the viewer may confirm, oldest first. A reviewer pages through her provinces' entries,
 * and the desk through the whole country's.
 */
export async function listEarlierAwardsToConfirm(
  deps: Pick<Deps, "clock" | "earlierAwards" | "registry">,
  viewer: Viewer,
  cursor?: string,
): Promise<Page<EarlierAwardToConfirm>> {
  const waiting = findDeskSeat(viewer)
    ? await deps.earlierAwards.listPageByState("waiting", cursor)
    : await deps.earlierAwards.listWaitingIn(
        await loadReviewedProvinces(deps, viewer.seats),
        waitingAwardsPerPage,
        cursor,
      );
  if (waiting.items.length === 0) return { ...waiting, items: [] };

  const scopes = await loadUnitScopes(deps, waiting.items);
  const judge = await loadJudge(deps, viewer);
  const items = waiting.items.flatMap((entry) => {
    const scope = scopes.get(entry.organisationId);
    return scope && findConfirmerSeat(judge, scope, entry) ? [{ entry, unit: scope.unit }] : [];
  });
  return { ...waiting, items };
}
