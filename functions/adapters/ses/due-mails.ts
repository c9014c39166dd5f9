import { getDueTime, getQueueTime } from "#functions/platform/mails/unreached.rules.ts";
import type { Mail, MailKind, MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { addSeconds, secondsBetween } from "#schemas/values/dates.ts";

/** A new email is left to the function that stored it, which is about to send it. */
const callerGraceSeconds = 15;

/** Longer than one attempt can take, so that two never overlap. */
const minRetrySeconds = 60;
const maxRetrySeconds = 3_600;

/** Kinds of email without a link that repeat daily until the task is done. */
const recurringKinds = new Set<MailKind>(["reminder", "waiting-for-session", "waiting-for-decision"]);

/** Returns whether an email is due and nobody is sending it. `backsOff` waits a quarter of its age after a claim. */
export function isClaimable(record: MailRecord, now: Instant, backsOff = false): boolean {
  const { state, triedAt, waiting, postponedUntil = now } = record;
  if (state !== "pending" || waiting?.mayWait || postponedUntil > now) return false;
  if (triedAt === undefined) return (waiting?.notBefore ?? now) <= now;
  const backoffSeconds = backsOff ? Math.min(maxRetrySeconds, secondsBetween(getQueueTime(record), triedAt) / 4) : 0;
  return addSeconds(triedAt, Math.max(minRetrySeconds, backoffSeconds)) <= now;
}

/** Selects the emails that their callers left behind. Links, and notices that a link has voted, come first. */
export function selectLeftMails(
  oldestFirst: readonly MailRecord[],
  { now, liveSince, backsOff }: { readonly now: Instant; readonly liveSince: Instant; readonly backsOff: boolean },
): MailRecord[] {
  const cutoff = addSeconds(now, -callerGraceSeconds);
  const isAwaited = ({ kind, waiting }: MailRecord) => waiting?.link !== undefined || kind === "ballot-receipt";
  // A failure can end a run, so an email that keeps failing must not stay ahead. Each attempt raises `version`.
  const waitsSinceMs = ({ at, version = 0, triedAt = at }: MailRecord) => Date.parse(version > 1 ? triedAt : at);
  return oldestFirst
    .filter((record) => (record.at <= cutoff || record.at <= liveSince) && isClaimable(record, now, backsOff))
    .toSorted(
      (record, other) =>
        Number(isAwaited(other)) - Number(isAwaited(record)) || waitsSinceMs(record) - waitsSinceMs(other),
    );
}

/** Returns whether a later queued email asks the same person for the same thing. */
export function supersedes({ at, waiting }: MailRecord, mail: Mail, since: Instant): boolean {
  const { kind, to, subject, link, keepsLinks } = mail;
  if (at <= since || waiting?.to.personId !== to.personId) return false;
  const isSameText = waiting.kind === kind && waiting.subject === subject;
  if (!link) return recurringKinds.has(kind) && isSameText;
  // An email that keeps earlier links has news of its own, such as a unit's answer to the council.
  return (
    waiting.link?.purpose === link.purpose && waiting.link.subjectId === link.subjectId && (!keepsLinks || isSameText)
  );
}

/** Returns when the first of the emails that this one replaces was due. Undefined if it replaces none. */
export function findFirstDueTime(record: MailRecord, queued: readonly MailRecord[]): Instant | undefined {
  const replaced = queued.filter(({ waiting, at }) => waiting && supersedes(record, waiting, at));
  const times = replaced.map(getDueTime);
  return [record.firstDueAt ?? [], times].flat().toSorted()[0];
}
