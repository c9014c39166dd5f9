import type { Mandate } from "../../schemas/ballots/ballot-box.ts";
import { sessionRules } from "../../schemas/catalogue/session-rules.ts";
import type { MailKind, MailRecord } from "../../schemas/mail.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { Session, SessionHead } from "../../schemas/session.ts";
import { newestMails, unreachedBy } from "../platform/mails/unreached.rules.ts";
import { after, dayOf } from "../../schemas/values/dates.ts";
import { candidatesOf, votersOf } from "../../schemas/rules/rounds.rules.ts";
import { asHeld } from "../../schemas/rules/current-voters.rules.ts";
import { quorumForAll } from "./thresholds.rules.ts";

/** The names of those whom the newest mail about a session has not reached; who has left a seat needs none. */
export const unreachedIn = (
  { passed = [] }: Pick<SessionHead, "passed">,
  records: Parameters<typeof unreachedBy>[0],
  now: Instant,
): string[] => {
  const holders = new Map(passed.map(({ memberId, personId }) => [memberId, personId]));
  const held = new Set(holders.values());
  return unreachedBy(records, now)
    .filter(({ personId }) => !holders.has(personId) || held.has(personId))
    .map(({ name }) => name);
};

/** Somebody who casts a ballot of the open round, for the own seat or as a deputy. */
type Casting = { readonly personId: string; readonly name: string };

/** What brings the ballot of a round to whoever casts it. */
const invitations = new Set<MailKind>([
  "ballot-asked",
  "ballot-extended",
  "deputy-asked",
  "seat-passed",
]);

/**
 * Who could not vote in the open round, because no invitation came, or one that was held up came too
 * late. `records` are of mails that members get whether or not they have voted, so this tells nobody
 * whether somebody has.
 */
export const unreachedVoters = (
  session: Session,
  records: readonly MailRecord[],
  mandates: readonly Pick<Mandate, "memberId" | "deputyId" | "name">[],
): Casting[] => {
  const opened = openedAt(session);
  const own = records.filter(({ at, kind }) => invitations.has(kind) && at >= after(opened, -60));
  const arrived = newestMails(own.filter(({ state }) => state === "sent" || state === "bounced"));
  const cameInTime = ({ state, kind, at, sentAt = at }: MailRecord): boolean => {
    const wanted = kind === "ballot-asked" ? opened : at;
    return state === "sent" && (sentAt <= after(wanted, 3_600) || sentAt <= lastMoment(session));
  };
  const reached = new Set(arrived.filter(cameInTime).map(({ personId }) => personId));
  return votersOf(asHeld(session), session.round)
    .map(({ personId, name }) => {
      const deputy = mandates.find(({ memberId }) => memberId === personId);
      return deputy ? { personId: deputy.deputyId, name: deputy.name } : { personId, name };
    })
    .filter(({ personId }) => !reached.has(personId));
};

/**
 * Those whom no invitation to the open round has reached, where the others are too few for a quorum; nobody where
 * they are enough. It says as little of who has voted as `unreachedVoters`.
 */
export const missingForQuorum = (
  session: Session,
  records: readonly MailRecord[],
): readonly Casting[] => {
  const { round, opensAt } = session;
  const { electorate } = asHeld(session);
  const voters = votersOf({ ...session, electorate }, round);
  const unreached = unreachedVoters(session, records, []);
  const list = candidatesOf(session, round);
  const quorum = quorumForAll(list, electorate, dayOf(opensAt), session);
  return voters.length - unreached.length < quorum ? unreached : [];
};

/** When the members of the open round should have been invited. */
const openedAt = ({ results, calledAt, opensAt }: Session) =>
  results.at(-1)?.countedAt ?? calledAt ?? opensAt;

/** Until when an invitation that was held up still leaves time to vote. */
const lastMoment = ({ closesAt, secondsToAnswer }: Session) =>
  after(closesAt, -Math.min(sessionRules.secondsToVote, secondsToAnswer / 2));
