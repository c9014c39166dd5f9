import { toMailId } from "#functions/platform/mails/envelope.mails.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import { buildBallotInvitationMail } from "../ballot/ballot-invitation.mails.ts";
import { ballotUrlTemplate, buildBallotLink } from "../ballot/ballot-link.ts";
import { loadSeatedMembers } from "../session/seated-members.ts";

/**
 * Resends a member's invitations to the open sessions that have no link at their new address. They are sent even if
 * the member has voted, so that they do not reveal it. `occasion` is the idempotency key.
 */
export async function inviteAtNewAddress(
  {
    clock,
    links,
    mailer,
    publicUrl,
    registry,
    sessions,
  }: Pick<Deps, "clock" | "links" | "mailer" | "publicUrl" | "registry" | "sessions">,
  personId: string,
  occasion: string,
): Promise<void> {
  const person = await registry.findPerson(personId);
  const open = (await sessions.listUnfinished()).filter(({ state }) => state === "open");
  const mails = await mapInBatches(open, async ({ id }) => {
    const storedSession = await sessions.find(id);
    if (storedSession?.state !== "open") return [];
    const session = withCurrentHolders(storedSession);
    const own = roundVoters(session, session.round).filter((one) => one.personId === personId);
    const [voter] = await loadSeatedMembers({ clock, registry }, session, own);
    if (!voter) return [];
    const ballotLinks = await links.listUnrevoked(id, "ballot");
    const hasLink = ballotLinks.some(
      (link) => link.personId === personId && link.email === person?.email && link.deputyFor === undefined,
    );
    if (hasLink) return [];
    return {
      ...buildBallotInvitationMail(session, voter, ballotUrlTemplate(publicUrl)),
      link: buildBallotLink(session, voter),
      id: toMailId(`ballot-moved-${id}-${occasion}-${personId}`),
    };
  });
  await mailer.send(...mails.flat());
}
