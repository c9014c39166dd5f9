import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { listEarlierAwardsToConfirm } from "./earlier-awards-to-confirm.ts";
import { EntriesToConfirmPage } from "./entry-lists.page.tsx";

const dependencies = [providers.clock, providers.earlierAwards, providers.registry];

/** Lists the entries that wait for the viewer. An officer of one unit goes straight to its page. */
export async function listEntries(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query, viewer }: SignedInRequest,
): Promise<Reply> {
  const isConfirmer = findViewerSeat(viewer, ["reviewer", "desk", "administrator"]) !== undefined;
  const ids = [
    ...new Set(viewer.seats.flatMap(({ role, organisationId }) => (role === "officer" ? [organisationId] : []))),
  ];
  if (!isConfirmer && ids.length === 1) return seeOther(routes.unitEarlierAwards(ids.join()));
  const [units, waiting] = await Promise.all([
    deps.registry.findOrganisations(ids),
    listEarlierAwardsToConfirm(deps, viewer, query.get("after") ?? undefined),
  ]);
  return htmlReply(pageContext, EntriesToConfirmPage, {
    units,
    waiting: isConfirmer ? waiting : undefined,
    isLaterPage: query.has("after"),
  });
}

export const handler = page({
  name: "list-entries",
  for: audiences.dossierAuthors,
  run: inject(dependencies, listEntries),
});
