import { insertMailSecret } from "#functions/adapters/dynamodb/messaging/dynamo-links.ts";
import type { Mailer, MailRecordStore } from "#functions/ports/mail.ts";
import type { Clock } from "#functions/ports/system.ts";
import type { WorkflowClient } from "#functions/ports/workflows.ts";
import type { Mail } from "#schemas/messaging/mail.ts";

/**
 * Creates a fake mailer and workflow client that record what the code under test sent, started and
 * resumed.
 */
export const fakeOutbox = (
  clock: Clock,
  /** Addresses an email and inserts its link token as it is sent. */
  prepareMail: (mail: Mail) => Promise<Mail> = (mail) => Promise.resolve(mail),
) => {
  const mails: Mail[] = [];
  const sentAt = new Map<string, string>();
  const bounced = new Set<string>();
  /** Emails with a secret whose only attempt failed. */
  const dropped = new Map<string, Mail>();
  /** Ids of emails that count as already sent, and so are not sent again. */
  const sentBefore = new Set<string>();
  const started: { id: string; seconds: number }[] = [];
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

  /** As in the real mailer, a repeat joins the send that is in progress. */
  const sending = new Map<string, Promise<void>>();
  const deliver = async (mail: Mail): Promise<void> => {
    mails.push(await prepareMail(mail));
    sentAt.set(mail.id, clock.now());
  };

  const mailer: Mailer = {
    send: async (...outgoing) => {
      for (const mail of outgoing) {
        if (mail.notBefore !== undefined && mail.notBefore > clock.now()) continue;
        if (sentBefore.has(mail.id) || mails.some(({ id }) => id === mail.id)) continue;
        if (!sending.has(mail.id))
          sending.set(
            mail.id,
            deliver(mail).finally(() => sending.delete(mail.id)),
          );
        await sending.get(mail.id);
      }
    },
    dropHeld: () => Promise.resolve(),
    sendQueued: async (...outgoing) => {
      await mailer.send(...outgoing);
      return true;
    },
    sendSecret: async (mail, secret) => {
      if (engine.isHeld) return false;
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
  const recordOf = (mail: Mail) => ({
    id: mail.id,
    kind: mail.kind,
    personId: mail.to.personId,
    name: mail.to.name,
    subject: mail.subject,
    about: mail.about,
    at: sentAt.get(mail.id) ?? clock.now(),
    ...(mail.recentNews && { recentNews: mail.recentNews }),
    state: bounced.has(mail.id) ? ("bounced" as const) : ("sent" as const),
  });
  const mailRecords: MailRecordStore = {
    listBySubject: (id) => Promise.resolve(mails.filter(({ about }) => about.includes(id)).map(recordOf)),
    listUndelivered: () => {
      const records = mails.map(recordOf);
      const undelivered = records.filter(
        ({ state, personId }, index) =>
          state === "bounced" &&
          !records.some(
            (other, otherIndex) => otherIndex > index && other.personId === personId && other.state === "sent",
          ),
      );
      return Promise.resolve(Map.groupBy(undelivered, ({ about }) => about[0] ?? ""));
    },
    listLatestUndelivered: async (now) => ({
      undelivered: await mailRecords.listUndelivered(now),
      isCut: false,
    }),
    listFailed: () => Promise.resolve({ items: [] }),
    listDelayed: () => Promise.resolve({ items: [] }),
    findOldestUnsentTime: () => Promise.resolve(undefined),
    resolveBounces: () => Promise.resolve(),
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
      bounced.add(id);
      const mail = mails.find((other) => other.id === id);
      return Promise.resolve(mail && recordOf(mail));
    },
  };

  const recordStart = (id: string, seconds = 0) => {
    if (!started.some((other) => other.id === id)) started.push({ id, seconds });
    return Promise.resolve();
  };
  const executions: WorkflowClient = {
    startNomination: ({ id }) => recordStart(id),
    startSession: ({ id }, seconds) => recordStart(id, seconds),
    startDecision: ({ id }) => recordStart(id),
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
  const lists = [mails, started, resumed];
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
