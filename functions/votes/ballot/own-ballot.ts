import * as providers from "#functions/adapters/providers.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import { toMailId } from "#functions/platform/mails/envelope.mails.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { loadRoundElectorate } from "../seats/seats.ts";
import { loadVisibleSession } from "../session/find-session.ts";
import { buildBallotInvitationMail } from "./ballot-invitation.mails.ts";
import { ballotUrlTemplate, buildBallotLink } from "./ballot-link.ts";
import { hasOwnBallot } from "./own-ballot.rules.ts";

export const ownBallotDependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/**
 * Loads a session with the viewer as its voter, whether or not they have voted. There is no voter once the round has
 * closed or their seat has ended. Throws `Forbidden` for someone without a ballot.
 */
export async function loadOwnBallot(
  deps: DepsFrom<typeof ownBallotDependencies>,
  viewer: Viewer,
  sessionId: string | undefined,
): Promise<{ readonly session: Session; readonly voter?: Voter }> {
  const { session: stored } = await loadVisibleSession(deps, viewer, sessionId);
  const { id, round, state, closesAt } = stored;
  if (state !== "open" || closesAt <= deps.clock.now()) return { session: stored };
  const session = await loadRoundElectorate(deps, stored, round);
  const isViewer = ({ personId }: { readonly personId: string }) => personId === viewer.person.id;
  const holder = roundVoters(withCurrentHolders(stored), round).find(isViewer);
  // A successor who did not get the seat's vote has the task all the same. Their link says so.
  const member = holder && (roundVoters(session, round).find(isViewer) ?? holder);
  if (!member) throw new Forbidden(`The viewer has no ballot in session ${id}`);
  if (!hasOwnBallot(viewer, stored)) return { session };
  return { session, voter: { ...member, email: viewer.person.email } };
}

/**
 * Emails a member a new link to their ballot, at most once in each clock hour. It is sent whether or not they have
 * voted, and is not listed with the session's emails.
 */
export async function sendOwnBallotLink(
  { clock, mailer, publicUrl }: Pick<Deps, "clock" | "mailer" | "publicUrl">,
  session: Session,
  voter: Voter,
  { keepsLinks }: Pick<Mail, "keepsLinks"> = {},
): Promise<void> {
  const hour = clock.now().slice(0, 13).replaceAll(/\D/gu, "");
  // Separate ids, so that the holder of a forwarded link cannot use up the member's own, revoking resend.
  const prefix = keepsLinks ? "ballot-copy" : "ballot-link";
  await mailer.send({
    ...buildBallotInvitationMail(session, voter, ballotUrlTemplate(publicUrl)),
    id: toMailId(`${prefix}-${session.id}-${session.round}-${hour}-${voter.personId}`),
    about: [],
    link: buildBallotLink(session, voter),
    ...(keepsLinks && { keepsLinks }),
  });
}
