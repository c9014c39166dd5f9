import { routes } from "../../../../schemas/routes/routes.ts";
import * as providers from "../../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../../platform/inject.ts";
import { page, type SignedInRequest } from "../../../platform/page.ts";
import { type Reply, seeOther } from "../../../platform/reply.ts";
import { buildBallotInvitationMail } from "../../ballot/ballot-invitation.mails.ts";
import { ballotUrlTemplate, buildBallotLink } from "../../ballot/ballot-link.ts";
import { loadOwnBallot, ownBallotDependencies } from "../../ballot/own-ballot.ts";
import { toMailId } from "../session.mails.ts";

const dependencies = [...ownBallotDependencies, providers.mailer, providers.publicUrl];

/**
 * Emails a signed-in member a new link to their ballot, at most once an hour. It is sent whether or
 * not they have voted, and is not listed with the session's emails.
 */
export async function resendBallotLink(
  deps: DepsFrom<typeof dependencies>,
  { viewer, params }: Pick<SignedInRequest<{ id: string }>, "params" | "viewer">,
): Promise<Reply> {
  const { session, voter } = await loadOwnBallot(deps, viewer, params.id);
  const { id, round } = session;
  if (!voter) return seeOther(routes.session(id));
  const now = deps.clock.now();
  const hour = now.slice(0, 13).replaceAll(/\D/gu, "");
  await deps.mailer.send({
    ...buildBallotInvitationMail(session, voter, ballotUrlTemplate(deps.publicUrl)),
    id: toMailId(`ballot-link-${id}-${round}-${hour}-${voter.personId}`),
    about: [],
    link: buildBallotLink(session, voter),
  });
  return seeOther(`${routes.session(id)}?said=link`);
}

export const handler = page({
  name: "resend-ballot-link",
  for: "anyone-signed-in",
  run: inject(dependencies, resendBallotLink),
});
