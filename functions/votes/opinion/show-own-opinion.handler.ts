import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { resolveBallotLink } from "../ballot/ballot-link.ts";
import { OwnOpinionPage } from "./own-opinion.page.tsx";
import { loadScanBytes } from "./record-reading.ts";
import { getRequestedScanPage } from "./scan-pages.rules.ts";

type LinkRequest = Pick<PageRequest, "pageContext" | "path" | "query"> & { readonly token: string };

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.files,
  providers.links,
  providers.opinionEncryptor,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/**
 * Shows the written opinion entered for a member, or its scan, through the member's own ballot link. A deputy is
 * redirected to the ballot.
 */
export async function showOwnOpinion(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { path, query, token } = request;
  const resolved = await resolveBallotLink(deps, request);
  const { pageContext } = resolved;
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const { outcome, session, voter, byDeputy, round } = resolved;
  const ballotPath = routes.ballot(token);
  const opinion = await deps.ballotBoxes.findOpinion(session.id, round, voter.personId);
  if (!opinion || byDeputy) return seeOther(ballotPath);

  const { scan, entered, compared, ready } = opinion;
  const asksForScan = pagePathname({ path }).endsWith("/scan");
  if (asksForScan) return seeOther(await deps.files.createViewUrl(getRequestedScanPage(scan, query)));

  const loadName = async (id: string) => (await deps.registry.findPerson(id))?.name ?? id;
  return htmlReply(pageContext, OwnOpinionPage, {
    session,
    round,
    ballotPath,
    scanPath: routes.ballotOpinionScan(token),
    scan,
    reading: deps.opinionEncryptor.decrypt(entered.sealed, await loadScanBytes(deps, scan)),
    enteredBy: await loadName(entered.by),
    comparedBy: ready !== undefined && compared ? await loadName(compared.by) : undefined,
    open: outcome === "open",
    unticked: query.has("unticked"),
    counted: outcome === "compared",
  });
}

export const handler = page({
  name: "show-own-opinion",
  for: "link",
  run: inject(dependencies, showOwnOpinion),
});
