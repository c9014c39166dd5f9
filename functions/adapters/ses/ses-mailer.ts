import * as z from "zod";
import { createAtFirstCall } from "#functions/platform/inject.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mailer } from "#functions/ports/mail.ts";
import { type Mail, type MailKind, MailRecord } from "#schemas/messaging/mail.ts";
import type { OwnAlliance } from "#schemas/runtime/env.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { isErasedAddress } from "#schemas/values/erased.ts";
import { indexPartitions } from "../dynamodb/index-partitions.ts";
import { keys } from "../dynamodb/keys.ts";
import { type LinkIssuerDeps, issueMailLink, insertMailSecret } from "../dynamodb/messaging/dynamo-links.ts";
import { buildMailItem, buildPendingMailRecord, uniqueMails } from "../dynamodb/messaging/mail-outbox.ts";
import { maxTransactionItems, type TableWrite } from "../dynamodb/table-writes.ts";
import type { WorkTable } from "../dynamodb/work-table.ts";
import { withCurrentAddress } from "./current-address.ts";
import { parseMailRecord, reportMailFailure } from "./mail-failures.ts";
import type { SenderSettings } from "./ses-sender.ts";

/**
 * After SES fails, sending pauses for this long, so that a long list does not wait on an outage
 * once per email.
 */
const outagePauseSeconds = 20;

/** A warm function notices a hold after this long. */
const liveCacheSeconds = 60;

/**
 * The Lambda that queued an email sends it immediately. The sweep retries it only after this long.
 */
const sweepGraceSeconds = 300;

/**
 * How long an email without a link is retried. One with a link is retried until the link expires.
 */
const retryWindowSeconds = 14 * 86_400;

/** Kinds of email without a link that repeat daily until the task is done. */
const recurringKinds = new Set<MailKind>(["reminder", "waiting-for-session", "waiting-for-decision"]);

/**
 * Creates the SES mailer. Each email stays in the outbox with its content until it is sent, so
 * failures are retried. Delivery is at least once: an interrupted send is repeated. A restored copy
 * queues emails but sends none.
 */
export const sesMailer = (
  table: WorkTable,
  deps: LinkIssuerDeps & Pick<Deps, "operation" | "ownAlliance">,
  settings: SenderSettings,
): Mailer => {
  const { clock, operation } = deps;
  const send = createAtFirstCall(async () => (await import("./ses-sender.ts")).sesSender(settings));
  const find = (id: string) => table.get(MailRecord, keys.mail(id));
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
    { waiting: _waiting, ...record }: MailRecord,
    outcome: Partial<MailRecord>,
    extraWrites: TableWrite[] = [],
  ) => {
    try {
      await table.write([
        { put: buildMailItem({ ...record, ...outcome }), when: { state: "pending" } },
        ...extraWrites,
      ]);
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
      if (extraWrites.length > 0) await table.write(extraWrites);
    }
  };

  /**
   * Tries to deliver a queued email. Returns false if it needs a retry. The held emails of a
   * digest stay queued until it is sent, since the next day's digest may replace it.
   */
  const deliver = async (mail: Mail, at: string): Promise<boolean> => {
    if (mail.mayWait) return true;
    // The sweep sends it when it is due, if it is still needed.
    if (mail.notBefore !== undefined && mail.notBefore > clock.now()) return true;
    if (clock.now() < pausedUntil || !(await isLive())) return false;
    const record = buildPendingMailRecord(mail, at);
    const [addressed, alliance] = await address(mail);
    const held = await table.getMany(MailRecord, (mail.heldIds ?? []).map(keys.mail));
    if (isErasedAddress(addressed.to.email)) {
      await mapInBatches([record, ...held], (one) => recordOutcome(one, { state: "dropped" }));
      return true;
    }
    const prepared = await issueMailLink(table, deps, addressed, at);
    if (!prepared) {
      await recordOutcome(record, { state: "dropped" });
      return true;
    }
    if (!(await sendViaSes(prepared.mail, alliance))) return false;
    const sentAt = clock.now();
    const joined = held.map(({ waiting: _waiting, ...fields }) => ({
      put: buildMailItem({ ...fields, state: "joined", sentAt }),
    }));
    const extraWrites = [...prepared.revocations, ...joined];
    await recordOutcome(record, { state: "sent", sentAt }, extraWrites.splice(0, maxTransactionItems - 1));
    // After an interruption here, the next digest repeats the remaining notices.
    while (extraWrites.length > 0) await table.write(extraWrites.splice(0, maxTransactionItems));
    return true;
  };

  /** Stores an email, and returns when it was queued. Undefined if the caller has nothing to send. */
  const queue = async (mail: Mail): Promise<string | undefined> => {
    const at = clock.now();
    try {
      await table.write([{ put: buildMailItem(buildPendingMailRecord(mail, at)), when: "absent" }]);
      return at;
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
      const earlier = await find(mail.id);
      if (earlier?.state !== "pending") return undefined;
      // Many steps may queue the same daily digest at once. Only the first sends it.
      const isBeingSent = mail.kind === "daily" && earlier.at >= addSeconds(at, -sweepGraceSeconds);
      return isBeingSent ? undefined : earlier.at;
    }
  };

  const sendsInProgress = new Map<string, Promise<boolean>>();
  /** On a server, one instance serves concurrent requests, so both clicks of a double click can ask for one email. */
  const sendOrJoin = (mail: Mail, at: string): Promise<boolean> => {
    const sending = sendsInProgress.get(mail.id) ?? deliver(mail, at).finally(() => sendsInProgress.delete(mail.id));
    sendsInProgress.set(mail.id, sending);
    return sending;
  };

  return {
    has: async (mailId) => (await find(mailId)) !== undefined,

    isHeld: async () => !(await isLive()),

    send: async (...mails) => {
      const queued = await mapInBatches(uniqueMails(mails), async (mail) => ({ mail, at: await queue(mail) }));
      await mapInBatches(queued, async ({ mail, at }) => at !== undefined && sendOrJoin(mail, at), 5);
    },

    sendDailyDigest: async (held, digest) => {
      const mail = { ...digest, heldIds: held.map(({ id }) => id) };
      const at = clock.now();
      try {
        await table.write([{ put: buildMailItem(buildPendingMailRecord(mail, at)), when: "absent" }]);
        await deliver(mail, at);
      } catch (error) {
        // A concurrent invocation already sent it.
        if (!(error instanceof StaleWrite)) throw error;
      }
    },

    dropHeld: async (held) => {
      await mapInBatches(held, (record) => recordOutcome(record, { state: "dropped" }), 5);
    },

    sendSecret: async (mail, secret) => {
      if (isErasedAddress(mail.to.email) || !(await isLive())) return false;
      const { waiting: _waiting, ...record } = buildPendingMailRecord(mail, clock.now());
      await table.write([{ put: buildMailItem(record) }]);
      const [addressed, alliance] = await address(mail);
      const sent = await sendViaSes(insertMailSecret(addressed, secret), alliance);
      await recordOutcome(record, sent ? { state: "sent", sentAt: clock.now() } : { state: "dropped" });
      return sent;
    },

    sendQueued: async (...mails) => {
      const tryToDeliver = (mail: Mail) =>
        deliver(mail, clock.now()).catch((error: unknown) => reportMailFailure(error, mail));
      return (await mapInBatches(uniqueMails(mails), tryToDeliver, 5)).every(Boolean);
    },

    retryPending: async (refresh, { only, isOutOfTime = () => false } = {}) => {
      const { isHeld, liveSince = "" } = await operation.load();
      if (isHeld) return 0;
      const cutoff = only?.queuedBefore ?? addSeconds(clock.now(), -sweepGraceSeconds);
      const rows = await table.queryAllLagging(z.unknown(), {
        index: "byDue",
        partition: indexPartitions.dueOf("MAILS"),
      });
      // An unreadable or failing record must not block the others.
      const waiting = rows.flatMap(parseMailRecord).filter(({ at }) => at <= clock.now());
      const waitingByPerson = Map.groupBy(waiting, ({ personId }) => personId);
      const sendAgain = async ({ id, at, personId }: MailRecord): Promise<boolean> => {
        const record = await find(id); // The index is eventually consistent.
        if (record?.state !== "pending") return true;
        const { waiting: mail } = record;
        if (!mail) {
          // Its function ended while sending a secret, which is never stored.
          await recordOutcome(record, { state: "dropped" });
          return true;
        }
        const current = waitingByPerson.get(personId)?.some((queued) => supersedes(queued, mail, at))
          ? undefined
          : await refresh(mail);
        const triedSince = at > liveSince ? at : liveSince;
        const isExpired = (mail.link?.expires ?? addSeconds(triedSince, retryWindowSeconds)) <= clock.now();
        if (current && !isExpired) return deliver(current, at);
        await recordOutcome(record, { state: current ? "bounced" : "dropped" });
        return true;
      };
      const due = waiting.filter(
        ({ at, kind }) => (at < cutoff || at <= liveSince) && (!only?.kind || kind === only.kind),
      );
      const retry = async (record: MailRecord) =>
        !isOutOfTime() && sendAgain(record).catch((error: unknown) => reportMailFailure(error, record));
      const results = await mapInBatches(due, retry, 5);
      return results.filter(Boolean).length;
    },
  };
};

/** Returns whether a later queued email asks the same person for the same thing. */
const supersedes = ({ at, waiting }: MailRecord, { kind, to, subject, link }: Mail, since: string) => {
  if (at <= since || waiting?.to.personId !== to.personId) return false;
  const { link: newer } = waiting;
  return link
    ? newer?.purpose === link.purpose && newer.subjectId === link.subjectId
    : recurringKinds.has(kind) && waiting.kind === kind && waiting.subject === subject;
};
