import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";

export type NoticeRecipients = {
  /** They get a ballot link. */
  readonly members: readonly Voter[];
  /** The holders of seats that were handed over. They get no link. */
  readonly successors: readonly Voter[];
};

/**
 * Lists who gets the current round's reminders and extension notices. A successor may vote only if the seat had not, so
 * the recipient and the link must not depend on who has that vote.
 */
export function listNoticeRecipients(session: Session): NoticeRecipients {
  const { round, passed = [] } = session;
  const members = roundVoters(session, round).filter(({ personId }) =>
    passed.every(({ memberId }) => memberId !== personId),
  );
  const successors = roundVoters(withCurrentHolders(session), round).filter(({ personId }) =>
    members.every((member) => member.personId !== personId),
  );
  return { members, successors };
}
