import type { Deps } from "#functions/ports/deps.ts";
import { holdsSeat } from "#functions/who-may-act/holds-seat.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { loadMandates, loadRoundElectorate } from "../seats/seats.ts";
import { listNoticeRecipients, type NoticeRecipients } from "./notice-recipients.rules.ts";
import { deputyRecipient, type SessionMailRecipient } from "./session.mails.ts";

/**
 * Keeps the voters whose ballot links work, or will at the opening; by default, of those who hold the current round's
 * seats. A member whose seat ended without a successor stays in the electorate.
 */
export async function loadSeatedMembers(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
  voters: readonly Voter[] = roundVoters(withCurrentHolders(session), session.round),
): Promise<Voter[]> {
  const now = deps.clock.now();
  const day = toLocalDate(session.opensAt > now ? session.opensAt : now);
  const isSeated = await Promise.all(voters.map((voter) => holdsSeat(deps, voter.personId, voter, day)));
  return voters.filter((_voter, index) => isSeated[index]);
}

/** Leaves out those whose seat has ended, because no link of the session opens for them. */
export async function loadSeatedNoticeRecipients(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
): Promise<NoticeRecipients> {
  const listed = listNoticeRecipients(session);
  const [members, successors] = await Promise.all([
    loadSeatedMembers(deps, session, listed.members),
    loadSeatedMembers(deps, session, listed.successors),
  ]);
  return { members, successors };
}

/** Lists the current round's deputies. A deputy's link ends with her member's seat. */
export async function loadSeatedDeputies(
  deps: Pick<Deps, "clock" | "registry" | "seating">,
  stored: Session,
): Promise<SessionMailRecipient[]> {
  const session = await loadRoundElectorate(deps, stored, stored.round);
  const mandates = await loadMandates(deps, session, session.round);
  const represented = session.electorate.filter(({ personId }) => mandates.some((one) => one.memberId === personId));
  const seated = await loadSeatedMembers(deps, session, represented);
  return mandates.filter(({ memberId }) => seated.some((one) => one.personId === memberId)).map(deputyRecipient);
}
