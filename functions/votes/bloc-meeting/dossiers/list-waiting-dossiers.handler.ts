import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { slicePage } from "#functions/platform/pure/slice-page.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { compareUnitNames } from "#schemas/values/name-order.ts";
import { buildCandidates } from "../../session/open/check-session-eligibility.ts";
import { WaitingDossiersPage } from "./waiting-dossiers.page.tsx";
import { awaitsVoteOf, loadOwnBloc, loadQueuedNominees, mayReadDossiers } from "./waiting-dossiers.ts";

const dependencies = [providers.clock, providers.nominations, providers.registry];

/** The scores take a read of each whole nomination, with its texts and its score sheet. */
const pageSize = 20;

/** Lists the nominees that await a cluster's or bloc's vote for its members, who get no ballot link for a meeting. */
export async function listWaitingDossiers(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query, viewer }: SignedInRequest,
): Promise<Reply> {
  const own = await loadOwnBloc(deps, viewer, query.get("season") ?? "", query.get("cluster") ?? "");
  const body = { kind: "cluster", cluster: own.bloc } as const;
  const [{ nominees, isCut }, mayRead] = await Promise.all([
    loadQueuedNominees(deps, own),
    mayReadDossiers(deps, viewer, own),
  ]);

  const sorted = nominees.toSorted((a, b) => compareUnitNames(a.nominee.name, b.nominee.name));
  const { items, next } = slicePage(sorted, pageSize, query.get("after"));

  const stored = await deps.nominations.findMany(items.map(({ id }) => id));
  const waiting = stored.filter((one) => awaitsVoteOf(own, one));
  const candidates = await buildCandidates(deps, body, waiting, []);

  return htmlReply(pageContext, WaitingDossiersPage, {
    ...own,
    candidates: candidates.toSorted((a, b) => compareUnitNames(a.name, b.name)),
    mayRead,
    next,
    isCut: next === undefined && isCut,
  });
}

export const handler = page({
  name: "list-waiting-dossiers",
  for: audiences.clusterMembers,
  run: inject(dependencies, listWaitingDossiers),
});
