import { SESv2Client, SendEmailCommand } from "@aws-sdk/client-sesv2";
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import * as z from "zod";
import { type Mail, type MailKind, MailRecord } from "../../../schemas/mail.ts";
import { mailbox } from "../../../schemas/header-text.ts";
import { asSent } from "../../platform/mails/letter.ts";
import { after } from "../../../schemas/values/dates.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import type { Mailer } from "../../ports/mail.ts";
import { type LinkMaking, mailWithLink, withSecret } from "../dynamodb/dynamo-links.ts";
import { keys, lists } from "../dynamodb/keys.ts";
import { mailPut, waitingRecord } from "../dynamodb/kept-mail.ts";
import { parseMailRecord, reportMailFailure } from "./mail-failures.ts";
import type { Write } from "../dynamodb/table-writes.ts";
import type { WorkTable } from "../dynamodb/work-table.ts";

/** A service that is away is not asked for every mail of a long list. */
const secondsToRest = 20;

/** How often a mail is tried at once while the service takes only so many a second. */
const triesAtOnce = 4;
const tooFast = new Set(["TooManyRequestsException", "ThrottlingException"]);

/** Whoever wrote a mail sends it at once; only after that long has the sweep anything to do. */
const secondsOfItsWriter = 300;

/** How long a mail without a link is tried; one with a link, as long as the link would work. */
const secondsToTry = 14 * 86_400;

/** Mails without a link that ask for the same thing every day until it is done. */
const asksAgain = new Set<MailKind>(["reminder", "waiting-for-session", "waiting-for-decision"]);

/**
 * Sends through SES. A mail is a record first and keeps its words until it has gone, so one that the
 * service does not take goes later. One whose sending was cut off goes again: twice is better than never.
 */
export const sesMailer = (
  table: WorkTable,
  world: LinkMaking,
  { from, helpLine }: { readonly from: string; readonly helpLine: string },
): Mailer => {
  const { clock } = world;
  const sesClient = new SESv2Client({
    maxAttempts: 2,
    requestHandler: {
      connectionTimeout: 1_000,
      requestTimeout: 4_000,
      throwOnRequestTimeout: true,
    },
  });
  const [, name = "", address = from] = /^(.*?) *<(.+)>$/.exec(from) ?? [];
  const sender = mailbox(name, address);
  const find = (id: string) => table.get(MailRecord, keys.mail(id));
  let restsUntil = "";

  /** Whether the service took the mail. */
  const post = async (mail: Mail, tried = 1): Promise<boolean> => {
    try {
      const { text, html } = asSent(mail, helpLine);
      const written = (Data: string) => ({ Data, Charset: "UTF-8" });
      await sesClient.send(
        new SendEmailCommand({
          FromEmailAddress: sender,
          Destination: { ToAddresses: [mailbox(mail.to.name, mail.to.email)] },
          Content: {
            Simple: {
              // The service takes no subject of several lines.
              Subject: written(mail.subject.replaceAll(/\s+/gu, " ")),
              Body: { Text: written(text), Html: written(html) },
              Headers: [{ Name: "Auto-Submitted", Value: "auto-generated" }],
            },
          },
          // By this a mail that comes back is known, however soon that is.
          EmailTags: [{ Name: "mail", Value: mail.id }],
        }),
      );
      return true;
    } catch (error) {
      if (tried < triesAtOnce && error instanceof Error && tooFast.has(error.name)) {
        await sleep(randomInt(500, 1500));
        return post(mail, tried + 1);
      }
      reportMailFailure(error, mail);
      // A refusal is about this mail, or this account; anything else may be over soon.
      const refused = error instanceof Error && error.name === "MessageRejected";
      if (!refused) restsUntil = after(clock.now(), secondsToRest);
      return false;
    }
  };

  /** Notes how a mail ended, unless it has come back meanwhile or another copy was noted. */
  const end = async (mail: Mail, at: string, how: Partial<MailRecord>, more: Write[] = []) => {
    const { waiting: _gone, ...record } = waitingRecord(mail, at);
    try {
      await table.write([
        { put: mailPut({ ...record, ...how }), when: { state: "pending" } },
        ...more,
      ]);
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
      if (more.length > 0) await table.write(more);
    }
  };

  /** Whether there is nothing left to do for a mail that waits. */
  const leave = async (mail: Mail, at: string): Promise<boolean> => {
    if (mail.mayWait) return true;
    // The sweep sends it when its time has come, if it is still wanted.
    if (mail.notBefore !== undefined && mail.notBefore > clock.now()) return true;
    if (clock.now() < restsUntil) return false;
    const linked = await mailWithLink(table, world, mail, at);
    if (!linked) {
      await end(mail, at, { state: "dropped" });
      return true;
    }
    if (!(await post(linked.ready))) return false;
    await end(mail, at, { state: "sent", sentAt: clock.now() }, linked.replaced);
    return true;
  };

  const sendOne = async (mail: Mail): Promise<boolean> => {
    const at = clock.now();
    try {
      await table.write([{ put: mailPut(waitingRecord(mail, at)), when: "absent" }]);
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
      const earlier = await find(mail.id);
      if (earlier?.state !== "pending") return true;
      // Many steps find at once that the mail of the day is missing: whoever was first sends it.
      const isLeaving = mail.kind === "daily" && earlier.at >= after(at, -secondsOfItsWriter);
      return isLeaving || leave(mail, earlier.at);
    }
    return leave(mail, at);
  };

  return {
    has: async (mailId) => (await find(mailId)) !== undefined,

    send: async (...mails) => {
      await fewAtOnce(mails, sendOne, 5);
    },

    sendFor: async (held, mail) => {
      const at = clock.now();
      try {
        await table.write([{ put: mailPut(waitingRecord(mail, at)), when: "absent" }]);
        // Until it has left they go on waiting: the mail of the next day may take its place.
        if (!(await leave(mail, at)) || held.length === 0) return;
        await table.write(
          held.map(({ waiting: _said, ...record }): Write => ({
            put: mailPut({ ...record, state: "joined", sentAt: clock.now() }),
            when: { state: "pending" },
          })),
        );
      } catch (error) {
        // Somebody else was faster, and has sent it.
        if (!(error instanceof StaleWrite)) throw error;
      }
    },

    sendSecret: async (mail, secret) => {
      const at = clock.now();
      const { waiting: _gone, ...record } = waitingRecord(mail, at);
      await table.write([{ put: mailPut(record) }]);
      const sent = await post(withSecret(mail, secret));
      await end(mail, at, sent ? { state: "sent", sentAt: clock.now() } : { state: "dropped" });
      return sent;
    },

    sendWritten: async (...mails) => {
      const send = (mail: Mail) =>
        leave(mail, clock.now()).catch((error: unknown) => reportMailFailure(error, mail));
      return (await fewAtOnce(mails, send, 5)).every(Boolean);
    },

    sendWaiting: async (asWanted) => {
      const left = after(clock.now(), -secondsOfItsWriter);
      const listed = await table.all(z.unknown(), {
        index: "byDue",
        partition: lists.dueOf("MAILS"),
      });
      // One that cannot be read keeps none of the others waiting, and neither does one that fails.
      const waiting = listed.flatMap(parseMailRecord).filter(({ at }) => at <= clock.now());
      const sendAgain = async ({ id, at }: MailRecord): Promise<boolean> => {
        const { state, waiting: mail } = (await find(id)) ?? {}; // The list may lag behind.
        if (state !== "pending" || !mail) return true;
        const wanted = waiting.some((one) => replaces(one, mail, at))
          ? undefined
          : await asWanted(mail);
        const over = (mail.link?.expires ?? after(at, secondsToTry)) <= clock.now();
        if (wanted && !over) return leave(wanted, at);
        await end(mail, at, { state: wanted ? "bounced" : "dropped" });
        return true;
      };
      const due = waiting.filter(({ at }) => at < left);
      const retry = (record: MailRecord) =>
        sendAgain(record).catch((error: unknown) => reportMailFailure(error, record));
      const gone = await fewAtOnce(due, retry, 5);
      return gone.filter(Boolean).length;
    },
  };
};

/** Whether a mail that waits too asks the same person for the same thing, and was written later. */
const replaces = (
  { at, waiting }: MailRecord,
  { kind, to, subject, link }: Mail,
  since: string,
) => {
  if (at <= since || waiting?.to.personId !== to.personId) return false;
  const { link: newer } = waiting;
  return link
    ? newer?.purpose === link.purpose && newer.subjectId === link.subjectId
    : asksAgain.has(kind) && waiting.kind === kind && waiting.subject === subject;
};
