import { createHash, randomUUID } from "node:crypto";
import { toSqsEvent } from "#infra/routing/routes.ts";
import type { Access } from "../../access.ts";
import { type Emulator, ServiceError } from "../../emulators/emulator.ts";
import type { OutgoingMail } from "../../emulators/mail/outgoing.ts";
import { serveSendEmail } from "../../emulators/mail/send-email-api.ts";
import type { VirtualClock } from "../clock.ts";
import type { SmtpClient } from "./smtp-client.ts";

export type RelayOptions = {
  readonly access: Access;
  readonly clock: Pick<VirtualClock, "now">;
  /** Stores an asynchronous invocation durably, and starts it. */
  readonly enqueue: (name: string, payload: string) => void;
};

const maxRememberedMails = 10_000;

/**
 * Serves SES's SendEmail by handing each email to the SMTP server, and stores nothing. It answers only after that
 * server has, so an email stays in the product's outbox until it is accepted.
 */
export function startSmtpRelay(smtp: SmtpClient, options: RelayOptions, port: number): Promise<Emulator> {
  const { access, clock, enqueue } = options;
  // A function that stopped waiting for a slow server asks again, and must not cause a second copy.
  const messageIds = new Map<string, Promise<string>>();

  const relay = async (mail: OutgoingMail): Promise<string> => {
    // A mailbox can then discard an email that is repeated after a restart. The id itself names the recipient.
    const messageId = createHash("sha256")
      .update(mail.mailId ?? randomUUID())
      .digest("hex")
      .slice(0, 32);
    const failure = await smtp.send({
      envelope: { from: mail.from, to: [...mail.recipients] },
      raw: completeMessage(mail, messageId, clock.now()),
    });
    if (!failure) return messageId;
    const message = `the mail server ${failure.reason}`;
    console.error(`suy-ton: an email was not sent: ${message}`);
    // The sender pauses all emails after a 503, but not after MessageRejected. It retries both.
    if (failure.kind === "deferred") throw new ServiceError("MessageRejected", message);
    if (failure.kind !== "rejected") throw new ServiceError("ServiceUnavailable", message, 503);
    // Like SES, which accepts such an email and then reports a bounce.
    if (mail.mailId !== undefined) enqueue("RecordBounce", JSON.stringify(toSqsEvent({ mailId: mail.mailId })));
    return messageId;
  };

  const relayOnce = (mail: OutgoingMail): Promise<string> => {
    const key = mail.mailId ?? randomUUID();
    const sending =
      messageIds.get(key) ??
      relay(mail).catch((error: unknown) => {
        messageIds.delete(key);
        throw error;
      });
    messageIds.set(key, sending);
    const [oldest = key] = messageIds.keys();
    if (messageIds.size > maxRememberedMails) messageIds.delete(oldest);
    return sending;
  };
  return serveSendEmail(access, relayOnce, port);
}

/** Adds the headers that SES would add, and folds encoded words to keep lines within SMTP's limit. */
function completeMessage({ from, message }: OutgoingMail, id: string, at: number): Buffer {
  const headers = [
    `Date: ${new Date(at).toUTCString().replace("GMT", "+0000")}`,
    `Message-ID: <${id}${from.slice(from.lastIndexOf("@"))}>`,
  ];
  const folded = message.toString().replaceAll("?= =?", "?=\r\n =?");
  return Buffer.from([...headers, folded].join("\r\n"));
}
