import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { maxOpenedLinksPerHour } from "#schemas/auth/link.ts";
import { routes } from "#schemas/routes/routes.ts";
import { buildBallotLink } from "./ballot-link.ts";
import { loadOwnBallot, ownBallotDependencies } from "./own-ballot.ts";

const dependencies = [...ownBallotDependencies, providers.issueLink, providers.webSessions];

/** Takes a signed-in member to their ballot through a new link. The emailed links stay valid. */
export async function openOwnBallot(
  deps: DepsFrom<typeof dependencies>,
  { viewer, params }: Pick<SignedInRequest<{ id: string }>, "params" | "viewer">,
): Promise<Reply> {
  const { session, voter } = await loadOwnBallot(deps, viewer, params.id);
  if (!voter) return seeOther(routes.session(session.id));
  if (!(await deps.webSessions.tryConsumeRateLimit(`open ${viewer.person.id}`, maxOpenedLinksPerHour)))
    return seeOther(`${routes.home()}?said=tooOften`);
  return seeOther(routes.ballot(await deps.issueLink(buildBallotLink(session, voter))));
}

export const handler = page({
  name: "open-own-ballot",
  for: "anyone-signed-in",
  run: inject(dependencies, openOwnBallot),
});
