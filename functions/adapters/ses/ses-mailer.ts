import * as z from "zod";
import { createAtFirstCall } from "#functions/platform/inject.ts";
import { toAnnouncementsPerDay } from "#functions/platform/mails/mail-reserve.rules.ts";
import { getQueueTime } from "#functions/platform/mails/unreached.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mailer } from "#functions/ports/mail.ts";
import { type Mail, MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { OwnAlliance } from "#schemas/runtime/env.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { isPlaceholderAddress } from "#schemas/values/vacated-address.ts";
import { indexPartitions } from "../dynamodb/index-partitions.ts";
import { keys } from "../dynamodb/keys.ts";
import { type LinkIssuerDeps, issueMailLink, insertMailSecret } from "../dynamodb/messaging/dynamo-links.ts";
import {
  buildMailItem,
  buildPendingMailRecord,
  claimMail,
  storeAnnouncements,
  storeMails,
  uniqueMails,
} from "../dynamodb/messaging/mail-outbox.ts";
import { maxTransactionItems, type TableWrite } from "../dynamodb/table-writes.ts";
import type { WorkTable } from "../dynamodb/work-table.ts";
import { withCurrentAddress } from "./current-address.ts";
import { findFirstDueTime, isClaimable, selectLeftMails, supersedes } from "./due-mails.ts";
import { parseMailRecord, reportMailFailure } from "./mail-failures.ts";
import { createMailReserve } from "./mail-reserve.ts";
import type { SenderSettings } from "./ses-sender.ts";

/** After SES fails, sending pauses for this long, so that a long list does not wait on an outage once per email. */
const outagePauseSeconds = 20;

/** A warm function notices a hold after this long. */
const liveCacheSeconds = 60;

/** A caller sends so many emails at once, and leaves those that do not fit into its time to `SendMail`. */
const callerBatchSize = 5;
const callerBudgetMs = 5_000;
/** With a slow mail server a caller stops sooner, so that its page answers within ten seconds. */
const callerLimitMs = 8_000;

/** How long an email without a link is retried. One with a link is retried until the link expires. */
const retryWindowSeconds = 14 * 86_400;

/** The due emails by recipient, and since when this installation has been allowed to send. */
type MailQueue = {
  readonly byPerson: ReadonlyMap<MailRecord["personId"], readonly MailRecord[]>;
  readonly liveSince: Instant;
};

/** `dailyLimit` is how many emails the account may send in a day, or 0. */
type MailerSettings = SenderSettings & { readonly dailyLimit?: number };

/** Returns the current version of a queued email, or undefined to drop it. */
type RefreshMail = Parameters<Mailer["retryPending"]>[0];

/**
 * Creates the SES mailer. Every email of a call is stored before any is sent, and only the run that claims its row
 * sends it. Only an interrupted send is repeated. A restored copy queues emails but sends none.
 */
export function sesMailer(
  table: WorkTable,
  deps: LinkIssuerDeps & Pick<Deps, "operation" | "ownAlliance">,
  { dailyLimit = 0, ...settings }: MailerSettings,
): Mailer {
  const { clock, operation } = deps;
  const send = createAtFirstCall(async () => (await import("./ses-sender.ts")).sesSender(settings));
  const reserve = createMailReserve(table, clock, dailyLimit);
  let pausedUntil = "";

  let knownLiveUntil = "";
  const isLive = async (): Promise<boolean> => {
    if (clock.now() < knownLiveUntil) return true;
    if ((await operation.load()).isHeld) return false;
    knownLiveUntil = addSeconds(clock.now(), liveCacheSeconds);
    return true;
  };

  /** Reads both at once, so that the footer's alliance shares the recipient's request. */
  const address = (mail: Mail) => Promise.all([withCurrentAddress(table, mail), deps.ownAlliance.load()]);

  /** Sends one email and returns whether SES accepted it. */
  const sendViaSes = async (mail: Mail, alliance: OwnAlliance | undefined): Promise<boolean> => {
    const outcome = await send({ mail, alliance });
    if (outcome === "unavailable") pausedUntil = addSeconds(clock.now(), outagePauseSeconds);
    return outcome === "accepted";
  };

  /** Records an email's final state, unless a bounce or another send was recorded first. */
  const recordOutcome = async (
    { waiting: _waiting, version: _version, triedAt: _triedAt, ...record }: MailRecord,
    outcome: Partial<MailRecord>,
    extraWrites: TableWrite[] = [],
  ) => {
    const isSaved = await tryWrite(
      table.write([{ put: buildMailItem({ ...record, ...outcome }), when: { state: "pending" } }, ...extraWrites]),
    );
    if (!isSaved && extraWrites.length > 0) await table.write(extraWrites);
  };

  /**
   * Tries to deliver a claimed email. Returns false if it needs a retry. The held emails of a digest stay queued until
   * it is sent, since the next day's digest may replace it.
   */
  const deliver = async (mail: Mail, { at, firstDueAt, postponedUntil }: MailRecord): Promise<boolean> => {
    const record = {
      ...buildPendingMailRecord(mail, at),
      ...(firstDueAt !== undefined && { firstDueAt }),
      ...(postponedUntil !== undefined && { postponedUntil }),
    };
    const [addressed, alliance] = await address(mail);
    const held = await table.getMany(MailRecord, (mail.heldIds ?? []).map(keys.mail));
    if (isPlaceholderAddress(addressed.to.email)) {
      await mapInBatches([record, ...held], (one) => recordOutcome(one, { state: "dropped" }));
      return true;
    }

    const prepared = await issueMailLink(table, deps, addressed, at);
    if (!prepared) {
      await recordOutcome(record, { state: "dropped" });
      return true;
    }

    if (!(await sendViaSes(prepared.mail, alliance))) return false;
    await recordSent(record, held, prepared.revocations);
    await reserve.countSent();
    return true;
  };

  /** Records a sent email, with the held emails that it contains and the revocation of the links that it replaces. */
  const recordSent = async (record: MailRecord, held: readonly MailRecord[], revocations: readonly TableWrite[]) => {
    const sentAt = clock.now();
    const joined = held.map(({ waiting: _waiting, ...fields }) => ({
      put: buildMailItem({ ...fields, state: "joined", sentAt }),
    }));

    const extraWrites = [...revocations, ...joined];
    await recordOutcome(record, { state: "sent", sentAt }, extraWrites.splice(0, maxTransactionItems - 1));
    // After an interruption here, the next digest repeats the remaining notices.
    while (extraWrites.length > 0) await table.write(extraWrites.splice(0, maxTransactionItems));
  };

  /** Delivers the current version of a claimed email, or gives it up if it is outdated or has expired. */
  const redeliver = async (record: MailRecord, refresh: RefreshMail, queue: MailQueue): Promise<boolean> => {
    // A record has no content if its function ended while sending a secret.
    const { waiting: mail, at, personId } = record;
    const queued = queue.byPerson.get(personId) ?? [];
    const successor = mail && queued.findLast((other) => supersedes(other, mail, at));
    if (successor) await saveFirstDueTime(table, successor, findFirstDueTime(successor, queued));
    const current = mail && !successor ? await refresh(mail, at) : undefined;

    const isExpired = findRetryEnd(record, queue.liveSince) <= clock.now();
    if (current && !isExpired) return deliver(current, { ...record, firstDueAt: findFirstDueTime(record, queued) });

    await recordOutcome(record, { state: current ? "expired" : "dropped" });
    return true;
  };

  /** Claims an email and runs `finish`, which returns whether it left the queue. One failure stops no other email. */
  const attempt = async (record: MailRecord, finish: () => Promise<boolean>): Promise<boolean> => {
    try {
      if (clock.now() < pausedUntil || !(await isLive())) return false;
      if (await reserve.postponeIfNoRoom(record)) return false;
      return (await claimMail(table, record, clock.now())) && (await finish());
    } catch (error) {
      return reportMailFailure(error, record);
    }
  };

  /** Sends a caller's stored emails while its time lasts. Returns whether every due one was sent or dropped. */
  const sendStored = async (records: readonly MailRecord[], startedAt: string): Promise<boolean> => {
    const due = records.filter((record) => isClaimable(record, clock.now()));
    const results: boolean[] = [];
    while (due.length > 0) {
      const batchStartMs = Date.parse(clock.now());
      const batch = due.splice(0, callerBatchSize).map(async (record) => {
        const { waiting } = record;
        return waiting !== undefined && attempt(record, () => deliver(waiting, record));
      });
      results.push(...(await Promise.all(batch)));
      const nowMs = Date.parse(clock.now());
      const spentMs = nowMs - Date.parse(startedAt);
      // The next batch may take as long as this one.
      if (spentMs > callerBudgetMs || spentMs + (nowMs - batchStartMs) > callerLimitMs) break;
    }
    return due.length === 0 && results.every(Boolean);
  };

  return {
    has: async (mailId) => (await table.get(MailRecord, keys.mail(mailId))) !== undefined,

    isHeld: async () => !(await isLive()),

    send: async (...mails) => {
      const at = clock.now();
      await sendStored(await storeMails(table, mails, at), at);
    },

    announcementsPerDay: toAnnouncementsPerDay(dailyLimit),

    announce: async (mails) => {
      const now = clock.now();
      const records = await storeAnnouncements(table, mails, now);
      await sendStored(records, now);
      return records.length;
    },

    dropHeld: async (held) => {
      await mapInBatches(held, (record) => recordOutcome(record, { state: "dropped" }), 5);
    },

    sendSecret: async (mail, secret) => {
      if (isPlaceholderAddress(mail.to.email) || !(await isLive())) return false;
      const { waiting: _waiting, ...record } = buildPendingMailRecord(mail, clock.now());
      await table.write([{ put: buildMailItem({ ...record, triedAt: record.at }) }]);
      const [addressed, alliance] = await address(mail);
      const sent = await sendViaSes(insertMailSecret(addressed, secret), alliance);
      await recordOutcome(record, sent ? { state: "sent", sentAt: clock.now() } : { state: "dropped" });
      if (sent) await reserve.countSent();
      return sent;
    },

    sendQueued: (...mails) => {
      const at = clock.now();
      const records = uniqueMails(mails).map((mail) => buildPendingMailRecord(mail, at));
      return sendStored(records, at);
    },

    retryPending: async (refresh, { backsOff = false, isOutOfTime = () => false } = {}) => {
      const now = clock.now();
      const rows = await listDueRows(table, now);
      if (rows.length === 0) return 0;

      const { isHeld, liveSince = "" } = await operation.load();
      if (isHeld) return 0;

      const waiting = rows.flatMap(parseMailRecord);
      const queue = { byPerson: Map.groupBy(waiting, ({ personId }) => personId), liveSince };

      let count = 0;
      // One at a time, so that the sender's waits after a throttling error keep to SES's rate.
      for (const record of selectLeftMails(waiting, { now, liveSince, backsOff })) {
        if (clock.now() < pausedUntil || isOutOfTime()) break;
        if (await attempt(record, () => redeliver(record, refresh, queue))) count += 1;
      }
      return count;
    },
  };
}

/** A replaced email leaves the queue, so its successor must tell how long the recipient has been waiting. */
async function saveFirstDueTime(table: WorkTable, { id }: MailRecord, firstDueAt: Instant | undefined): Promise<void> {
  if (firstDueAt === undefined) return;
  await tryWrite(table.write([{ at: keys.mail(id), set: { firstDueAt }, when: { state: "pending" } }]));
}

/** The query ends at `now`, because emails that are not due yet wait in the same partition. */
function listDueRows(table: WorkTable, now: Instant) {
  return table.queryAllLagging(z.unknown(), {
    index: "byDue",
    partition: indexPartitions.dueOf("MAILS"),
    prefix: "",
    throughPrefix: now,
  });
}

/** The time for which a restored copy was held, or an email postponed, does not count towards the retry window. */
function findRetryEnd(record: MailRecord, liveSince: Instant): Instant {
  const dueAt = getQueueTime(record);
  const triedSince = dueAt > liveSince ? dueAt : liveSince;
  return record.waiting?.link?.expires ?? addSeconds(triedSince, retryWindowSeconds);
}
