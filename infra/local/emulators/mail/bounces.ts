import { setTimeout as sleep } from "node:timers/promises";
import { findFeedback, listReportedRecipients } from "./feedback.ts";
import { type MailFile, type MailFiles, readEnvelope } from "./mail-files.ts";
import { parseMailHeaders } from "./outgoing.ts";

export type Bounce = {
  readonly mailId?: string;
  readonly messageId: string;
  readonly recipient: string;
  /** When it bounced, in ISO 8601. */
  readonly at: string;
};

/** Handles a bounce. It is retried until it does not throw. */
export type OnBounced = (bounce: Bounce) => unknown;

const maxRetryDelayMs = 60_000;

/**
 * Delivers bounces to `onBounced` at least once, with backoff. Undelivered bounces are marked in their file names, so
 * they survive a crash.
 */
export function createBounceNotifier(files: MailFiles, onBounced: OnBounced) {
  const stopped = new AbortController();

  const notify = async (mail: MailFile) => {
    const { headers } = await parseMailHeaders(await files.readContent(mail));
    const { mailId, ...envelope } = readEnvelope(headers);
    const at = new Date(mail.at).toISOString();
    for (const recipient of listReportedRecipients(envelope)) {
      await onBounced({
        ...(mailId !== undefined && { mailId }),
        messageId: mail.id,
        recipient,
        at,
        ...findFeedback(recipient),
      });
    }
    await files.markBounceReported(mail);
  };

  const notifyWithRetries = async (mail: MailFile) => {
    for (let wait = 1_000; !stopped.signal.aborted; wait = Math.min(wait * 2, maxRetryDelayMs)) {
      try {
        await notify(mail);
        return;
      } catch (error) {
        console.error(`reporting the bounce of email ${mail.id} failed; retrying`, error);
        const options = { ref: false, signal: stopped.signal };
        await sleep(wait, undefined, options).catch(() => undefined);
      }
    }
  };

  return {
    notify: (mail: MailFile) => {
      if (mail.bounceSuffix === ".bouncing") void notifyWithRetries(mail);
    },
    stop: () => {
      stopped.abort();
    },
  };
}
