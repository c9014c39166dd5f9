import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { resolveBallotLink } from "../ballot/ballot-link.ts";
import { OwnOpinionPage } from "./own-opinion.page.tsx";
import { loadNamings } from "./readers.ts";

type LinkRequest = Pick<PageRequest, "pageContext"> & { readonly token: string };

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.links,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/**
 * Tells a member who has read her written opinion. Others may read her mailbox, so her link opens neither the answers
 * nor the scan. A deputy is redirected to the ballot.
 */
export async function showOwnOpinion(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const resolved = await resolveBallotLink(deps, request);
  const { pageContext } = resolved;
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const { outcome, session, voter, byDeputy, round } = resolved;
  const ballotPath = routes.ballot(request.token);
  const opinion = await deps.ballotBoxes.findOpinion(session.id, round, voter.personId);
  if (!opinion || byDeputy) return seeOther(ballotPath);

  const { entered, compared, ready } = opinion;
  const loadName = async (id: string) => (await deps.registry.findPerson(id))?.name ?? id;
  return htmlReply(pageContext, OwnOpinionPage, {
    session,
    ballotPath,
    enteredBy: await loadName(entered.by),
    comparedBy: ready !== undefined && compared ? await loadName(compared.by) : undefined,
    namings: await loadNamings(deps, opinion),
    mayVote: outcome === "open",
  });
}

export const handler = page({
  name: "show-own-opinion",
  for: "link",
  run: inject(dependencies, showOwnOpinion),
});
