import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadOwnBallot, ownBallotDependencies, sendOwnBallotLink } from "../../ballot/own-ballot.ts";

const dependencies = [...ownBallotDependencies, providers.mailer, providers.publicUrl];

/** Emails a signed-in member a new link to their ballot, which replaces the earlier ones. */
export async function resendBallotLink(
  deps: DepsFrom<typeof dependencies>,
  { viewer, params }: Pick<SignedInRequest<{ id: string }>, "params" | "viewer">,
): Promise<Reply> {
  const { session, voter } = await loadOwnBallot(deps, viewer, params.id);
  if (!voter) return seeOther(routes.session(session.id));
  await sendOwnBallotLink(deps, session, voter);
  return seeOther(`${routes.session(session.id)}?said=link`);
}

export const handler = page({
  name: "resend-ballot-link",
  for: "anyone-signed-in",
  run: inject(dependencies, resendBallotLink),
});
