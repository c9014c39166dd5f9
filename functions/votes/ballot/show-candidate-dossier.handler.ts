import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { frameable } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { isRoundOver, withBallotDraft } from "./ballot-draft.rules.ts";
import { candidateDossierDependencies, serveCandidateDossier } from "./candidate-dossier.ts";

type LinkRequest = Pick<PageRequest<{ id: string; file?: string }>, "params" | "pageContext" | "query"> & {
  readonly token: string;
};

const dependencies = [...candidateDossierDependencies, providers.links];

/** Serves a nominee's dossier, or one of its files, to the holder of a ballot link. */
export async function showCandidateDossier(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { token, params } = request;
  const resolved = await resolveLink(deps, token, "ballot");
  const { link } = resolved;
  const session = await deps.sessions.find(link.subjectId);

  // This Lambda may not read the ballot box, so it erases the ballot's draft only once the round is over.
  const isOver = isRoundOver(session, link.occasion, deps.clock.now());
  const pageContext = withBallotDraft(request.pageContext, link, isOver);
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const candidate = session?.candidates.find(({ nominationId }) => nominationId === params.id);
  if (!session || !candidate) throw new NotFound(`The requested candidate is not in session ${link.subjectId}`);

  return serveCandidateDossier(deps, { ...request, pageContext }, { candidate, seasonId: session.seasonId });
}

export const handler = page({
  name: "show-candidate-dossier",
  for: "link",
  run: frameable(inject(dependencies, showCandidateDossier)),
});
