import {
  latestMailPerRecipient,
  findUnreachedRecipients,
  type UnreachedRecipient,
} from "#functions/platform/mails/unreached.rules.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import { hasMailFailed, type MailKind, type MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { roundQuorum } from "../results/thresholds.rules.ts";

/**
 * Returns the people whose latest email about a session was not delivered, except those who have handed
 * over their seat.
 */
export function listUnreachedOfSession(
  { passed = [] }: Pick<SessionSummary, "passed">,
  records: Parameters<typeof findUnreachedRecipients>[0],
  now: Instant,
): UnreachedRecipient[] {
  const holders = new Map(passed.map(({ memberId, personId }) => [memberId, personId]));
  const currentHolderIds = new Set(holders.values());
  return findUnreachedRecipients(records, now).filter(
    ({ personId }) => !holders.has(personId) || currentHolderIds.has(personId),
  );
}

/** A person who votes in the current round, as a member or as a deputy. */
type RoundVoter = { readonly personId: string; readonly name: string };

/** The email kinds that carry a ballot link for a round. */
const invitationKinds = new Set<MailKind>(["ballot-asked", "ballot-extended", "deputy-asked", "seat-passed"]);

/**
 * Returns the current round's voters whose invitation was not delivered, or was delivered too late. It uses only emails
 * that are sent regardless of voting, so it does not reveal who has voted.
 */
export function listUnreachedVoters(
  session: Session,
  records: readonly MailRecord[],
  mandates: readonly Pick<Mandate, "memberId" | "deputyId" | "name">[],
): RoundVoter[] {
  const roundStartedAt = invitationTime(session);
  const invitationRecords = records.filter(
    (record) => isInvitation(record, session) && record.at >= addSeconds(roundStartedAt, -60),
  );
  const latest = latestMailPerRecipient(
    invitationRecords.filter((record) => record.state === "sent" || hasMailFailed(record)),
  );
  const arrivedInTime = ({ state, kind, at, sentAt = at }: MailRecord): boolean => {
    const expectedAt = kind === "ballot-asked" ? roundStartedAt : at;
    return state === "sent" && (sentAt <= addSeconds(expectedAt, 3_600) || sentAt <= latestUsefulDelivery(session));
  };
  const reached = new Set(latest.filter(arrivedInTime).map(({ personId }) => personId));
  return roundVoters(withCurrentHolders(session), session.round)
    .map(({ personId, name }) => {
      const deputy = mandates.find(({ memberId }) => memberId === personId);
      return deputy ? { personId: deputy.deputyId, name: deputy.name } : { personId, name };
    })
    .filter(({ personId }) => !reached.has(personId));
}

/** A reminder that came before the start gave her the link in time. One that failed takes no earlier link away. */
function isInvitation({ kind, state, at, sentAt = at }: MailRecord, { opensAt }: Session): boolean {
  return invitationKinds.has(kind) || (kind === "ballot-reminder" && state === "sent" && sentAt <= opensAt);
}

/**
 * Returns the voters whose invitation was not delivered if the others are too few for a quorum, and otherwise an empty
 * list. Does not reveal who has voted.
 */
export function listUnreachedBlockingQuorum(session: Session, records: readonly MailRecord[]): readonly RoundVoter[] {
  const { round, opensAt } = session;
  const { electorate } = withCurrentHolders(session);
  const voters = roundVoters({ ...session, electorate }, round);
  const unreached = listUnreachedVoters(session, records, []);
  const quorum = roundQuorum({ ...session, electorate }, round, toLocalDate(opensAt));
  return voters.length - unreached.length < quorum ? unreached : [];
}

/** Returns when the current round's invitations should have been sent. */
const invitationTime = ({ results, calledAt, opensAt }: Session) => results.at(-1)?.countedAt ?? calledAt ?? opensAt;

/** Returns the latest delivery time at which a delayed invitation still leaves enough time to vote. */
const latestUsefulDelivery = ({ closesAt, secondsToAnswer }: Session) =>
  addSeconds(closesAt, -Math.min(sessionRules.secondsToVote, secondsToAnswer / 2));
