import { insertMailSecret } from "#functions/adapters/dynamodb/messaging/dynamo-links.ts";
import { isNameable } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { buildMailItem, uniqueMails } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import type { Mailer, MailRecordStore } from "#functions/ports/mail.ts";
import type { Clock } from "#functions/ports/system.ts";
import type { ExecutionRef, WorkflowClient } from "#functions/ports/workflows.ts";
import { Mail, type MailRecord } from "#schemas/messaging/mail.ts";
import { isErasedAddress } from "#schemas/values/erased.ts";
import type { MailQueue } from "./mail-queue.ts";

/**
 * Creates a fake mailer and workflow client that record what the code under test sent, started and
 * resumed. Unlike the real mailer, it sends an email at once that may wait for the daily digest.
 */
export const fakeOutbox = (
  clock: Clock,
  queue: MailQueue,
  /** Addresses an email and inserts its link token as it is sent. */
  prepareMail: (mail: Mail) => Promise<Mail> = (mail) => Promise.resolve(mail),
) => {
  const mails: Mail[] = [];
  const sentAt = new Map<string, string>();
  const bounced = new Set<string>();
  /** Bounces after which another email arrived. */
  const madeGood = new Set<string>();
  /** Emails to an erased address, and those with a secret whose only attempt failed. */
  const dropped = new Map<string, Mail>();
  /** Ids of emails that count as already sent, and so are not sent again. */
  const sentBefore = new Set<string>();
  const started: { id: string; seconds: number }[] = [];
  const executionNames: string[] = [];
  const resumed: { token: string; result: unknown }[] = [];
  const engine = {
    /** If false, resuming a workflow fails. */
    acceptsResume: true,
    /** If false, sending an email with a one-time code fails. */
    mails: true,
    /** Whether the data is a restored copy. */
    isHeld: false,
    /** The state of each workflow that is not running. */
    states: new Map<string, "ended" | "absent">(),
  };

  const isSent = (mailId: string): boolean => sentBefore.has(mailId) || mails.some(({ id }) => id === mailId);
  const isDue = ({ notBefore }: Mail): boolean => !engine.isHeld && (notBefore ?? "") <= clock.now();

  /** Sends of one email take turns, so that only one of two simultaneous callers finds it unsent. */
  const turns = new Map<string, Promise<unknown>>();
  const inTurn = <Result>({ id }: Mail, work: () => Promise<Result>): Promise<Result> => {
    const result = (turns.get(id) ?? Promise.resolve()).then(work, work);
    turns.set(id, result);
    return result;
  };

  const deliver = async (mail: Mail): Promise<void> => {
    const prepared = await prepareMail(mail);
    if (isErasedAddress(prepared.to.email)) {
      dropped.set(mail.id, mail);
      return;
    }
    mails.push(prepared);
    sentAt.set(mail.id, clock.now());
  };

  const sendOnce = async (mail: Mail): Promise<void> => {
    if (!isDue(mail) || isSent(mail.id)) return;
    // If a transaction has queued it too, its `sendQueued` must find it taken.
    await queue.claim(mail);
    await deliver(mail);
  };

  /** The real mailer silently skips an email that is not queued. That loses it, so here the test fails. */
  const sendIfQueued = async (mail: Mail): Promise<boolean> => {
    const isClaimed = isDue(mail) && (await queue.claim(mail));
    if (!isClaimed && !isSent(mail.id) && !(await queue.has(mail.id)))
      throw new Error(`No transaction queued the email ${mail.id}`);
    if (!isClaimed) return !engine.isHeld && !isDue(mail);

    // An email that is queued again is sent again, but a digest would tell it once.
    if (!mail.mayWait || !isSent(mail.id)) await deliver(mail);
    return true;
  };

  const mailer: Mailer = {
    send: async (...outgoing) => {
      for (const mail of validateMails(outgoing)) await inTurn(mail, () => sendOnce(mail));
    },
    announcementsPerDay: undefined,
    announce: async (outgoing) => {
      const unsent = validateMails(outgoing).filter(({ id }) => !isSent(id));
      await mailer.send(...unsent);
      return unsent.length;
    },
    dropHeld: () => Promise.resolve(),
    sendQueued: async (...outgoing) => {
      const results: boolean[] = [];
      for (const mail of validateMails(outgoing)) results.push(await inTurn(mail, () => sendIfQueued(mail)));
      return results.every(Boolean);
    },
    sendSecret: async (mail, secret) => {
      if (engine.isHeld || isErasedAddress(mail.to.email)) return false;
      if (!engine.mails) {
        dropped.set(mail.id, mail);
        return false;
      }
      dropped.delete(mail.id);
      mails.push(insertMailSecret(await prepareMail(mail), secret));
      return true;
    },
    isHeld: () => Promise.resolve(engine.isHeld),
    retryPending: () => Promise.resolve(0),
    has: (id) => Promise.resolve(dropped.has(id) || mails.some((mail) => mail.id === id)),
  };
  const recordOf = (mail: Mail): MailRecord => ({
    id: mail.id,
    kind: mail.kind,
    personId: mail.to.personId,
    name: mail.to.name,
    subject: mail.subject,
    about: mail.about,
    at: sentAt.get(mail.id) ?? clock.now(),
    ...(mail.recentNews && { recentNews: mail.recentNews }),
    ...(mail.seatKeys && { seatKeys: mail.seatKeys }),
    ...(mail.asked && { asked: mail.asked }),
    ...(madeGood.has(mail.id) && { madeGood: true }),
    state: bounced.has(mail.id) ? "bounced" : "sent",
  });
  /** The real item's index keys decide which lists have an email. */
  const listIndexed = (key: "holderPK" | "placePK") =>
    mails.map(recordOf).filter((record) => key in buildMailItem(record));
  const mailRecords: MailRecordStore = {
    listBySubject: (id) => Promise.resolve(listIndexed("placePK").filter(({ about }) => about.includes(id))),
    listLatestBySubject: async (id) => ({
      items: (await mailRecords.listBySubject(id)).filter(
        (record) => !mails.find((mail) => mail.id === record.id)?.mayWait,
      ),
      cutAt: undefined,
    }),
    listUndelivered: () =>
      Promise.resolve(Map.groupBy(listIndexed("holderPK").filter(isNameable), ({ about }) => about[0] ?? "")),
    listLatestUndelivered: async (now) => ({
      undelivered: await mailRecords.listUndelivered(now),
      isCut: false,
    }),
    listFailed: () => Promise.resolve({ items: [] }),
    listDelayed: () => Promise.resolve({ items: [] }),
    findOldestUnsentTime: () => Promise.resolve(undefined),
    resolveBounces: (recipientId) => {
      const records = mails.map(recordOf);
      for (const [index, record] of records.entries()) {
        if (record.state !== "bounced" || (recipientId ?? record.personId) !== record.personId) continue;
        if (records.slice(index + 1).some((later) => makesGood(later, record))) madeGood.add(record.id);
      }
      return Promise.resolve();
    },
    // This fake never holds emails back.
    listHeldForDailyDigest: () => Promise.resolve([]),
    listDailyDigestRecipients: () => Promise.resolve([]),
    findMany: (ids) => {
      const records = [
        ...mails.map(recordOf),
        ...[...dropped.values()].map((mail) => ({ ...recordOf(mail), state: "dropped" as const })),
      ];
      return Promise.resolve(records.filter(({ id }) => ids.includes(id)));
    },
    markBounced: (id) => {
      const mail = mails.find((other) => other.id === id);
      if (mail) bounced.add(id);
      return Promise.resolve(mail && recordOf(mail));
    },
  };

  /** As in Step Functions, each run of a record starts only once. */
  const recordStart = ({ id, runs = 1 }: ExecutionRef, seconds = 0) => {
    const name = `${id} ${runs}`;
    if (!executionNames.includes(name)) {
      executionNames.push(name);
      started.push({ id, seconds });
    }
    return Promise.resolve();
  };
  const executions: WorkflowClient = {
    startNomination: (nomination) => recordStart(nomination),
    startSession: (session, seconds) => recordStart(session, seconds),
    startDecision: (decision) => recordStart(decision),
    resume: (token, result) => {
      if (!engine.acceptsResume) return Promise.reject(new Error("no answer"));
      // As in Step Functions, a task token can be used only once.
      if (resumed.some((other) => other.token === token)) return Promise.resolve("already-gone");
      resumed.push({ token, result });
      return Promise.resolve("resumed");
    },
    loadFailureCheck: () => Promise.resolve(({ id }) => engine.states.get(id) === "ended"),
    getStatus: (_machine, { id }) => Promise.resolve(engine.states.get(id) ?? "running"),
  };
  const lists = [mails, started, executionNames, resumed];
  return {
    /** Takes a snapshot of what was recorded and returns a function that restores it. */
    keep: () => {
      const lengths = lists.map(({ length }) => length);
      return () => {
        for (const [index, list] of lists.entries()) list.length = lengths[index] ?? 0;
      };
    },
    parts: { mailer, mailRecords, executions },
    mails,
    sentBefore,
    started,
    resumed,
    engine,
  };
};

/** The real outbox could not read an invalid email back, and so would never retry it. */
function validateMails(outgoing: readonly Mail[]): Mail[] {
  for (const mail of outgoing) Mail.parse(mail);
  return uniqueMails(outgoing);
}

function makesGood({ state, personId, about }: MailRecord, bounce: MailRecord): boolean {
  const isListed = about.length === 1 && [...bounce.about, bounce.personId].some((id) => about.includes(id));
  return isListed && state === "sent" && personId === bounce.personId;
}
