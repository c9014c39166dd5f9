import { withSecret } from "../../functions/adapters/dynamodb/dynamo-links.ts";
import type { Mailer, MailRecords } from "../../functions/ports/mail.ts";
import type { Clock } from "../../functions/ports/system.ts";
import type { Executions } from "../../functions/ports/workflows.ts";
import type { Mail } from "../../schemas/mail.ts";

/** Mails and workflows that go nowhere, and what the acts under test did with them. */
export const outbox = (
  clock: Clock,
  /** Puts its link into a mail that leaves. */
  leave: (mail: Mail) => Promise<Mail> = (mail) => Promise.resolve(mail),
) => {
  const mails: Mail[] = [];
  const sentAt = new Map<string, string>();
  const bounced = new Set<string>();
  /** Ids of mails that went out before the test looks: they are not sent again. */
  const sentBefore = new Set<string>();
  const started: { id: string; seconds: number }[] = [];
  const resumed: { token: string; result: unknown }[] = [];
  const engine = {
    /** Whether a workflow can be told an answer. */
    hears: true,
    /** Whether the mail service takes what cannot be sent later. */
    mails: true,
    /** What became of a workflow, when it is not running. */
    states: new Map<string, "ended" | "absent">(),
  };

  const mailer: Mailer = {
    send: async (...written) => {
      for (const mail of written) {
        if (mail.notBefore !== undefined && mail.notBefore > clock.now()) continue;
        if (sentBefore.has(mail.id) || mails.some(({ id }) => id === mail.id)) continue;
        mails.push(await leave(mail));
        sentAt.set(mail.id, clock.now());
      }
    },
    sendFor: (_held, mail) => mailer.send(mail),
    sendWritten: async (...written) => {
      await mailer.send(...written);
      return true;
    },
    sendSecret: (mail, secret) => {
      if (!engine.mails) return Promise.resolve(false);
      mails.push(withSecret(mail, secret));
      return Promise.resolve(true);
    },
    sendWaiting: () => Promise.resolve(0),
    has: (id) => Promise.resolve(mails.some((mail) => mail.id === id)),
  };
  const recordOf = (mail: Mail) => ({
    id: mail.id,
    kind: mail.kind,
    personId: mail.to.personId,
    name: mail.to.name,
    subject: mail.subject,
    about: mail.about,
    at: sentAt.get(mail.id) ?? clock.now(),
    state: bounced.has(mail.id) ? ("bounced" as const) : ("sent" as const),
  });
  const mailRecords: MailRecords = {
    about: (id) => Promise.resolve(mails.filter(({ about }) => about.includes(id)).map(recordOf)),
    inVain: () => {
      const records = mails.map(recordOf);
      const vain = records.filter(
        ({ state, kind, personId }, at) =>
          kind === "review-recused" ||
          (state === "bounced" &&
            !records.some(
              (one, of) => of > at && one.personId === personId && one.state === "sent",
            )),
      );
      return Promise.resolve(Map.groupBy(vain, ({ about }) => about[0] ?? ""));
    },
    makeGood: () => Promise.resolve(),
    // Here everything leaves at once.
    held: () => Promise.resolve([]),
    readers: () => Promise.resolve([]),
    many: (ids) => Promise.resolve(mails.filter(({ id }) => ids.includes(id)).map(recordOf)),
    bounced: (id) => {
      bounced.add(id);
      const mail = mails.find((one) => one.id === id);
      return Promise.resolve(mail && recordOf(mail));
    },
  };

  const begin = (id: string, seconds = 0) => {
    if (!started.some((one) => one.id === id)) started.push({ id, seconds });
    return Promise.resolve();
  };
  const executions: Executions = {
    startNomination: ({ id }) => begin(id),
    startSession: ({ id }, seconds) => begin(id, seconds),
    startDecision: ({ id }) => begin(id),
    resume: (token, result) => {
      if (!engine.hears) return Promise.reject(new Error("no answer"));
      // As the engine does: a token is good for one answer.
      if (resumed.some((one) => one.token === token)) return Promise.resolve("already-gone");
      resumed.push({ token, result });
      return Promise.resolve("resumed");
    },
    gaveUp: () => Promise.resolve(({ id }) => engine.states.get(id) === "ended"),
    look: (_machine, { id }) => Promise.resolve(engine.states.get(id) ?? "running"),
  };
  const lists = [mails, started, resumed];
  return {
    /** Notes what has left so far; the answer forgets what left since. */
    keep: () => {
      const lengths = lists.map(({ length }) => length);
      return () => {
        for (const [at, list] of lists.entries()) list.length = lengths[at] ?? 0;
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
