import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { buildPendingMailRecord, claimMail } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import type { WorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import type { Clock } from "#functions/ports/system.ts";
import { type Mail, MailRecord } from "#schemas/messaging/mail.ts";

/** The emails that transactions have queued, as the fake mailer sees them. */
export type MailQueue = {
  readonly has: (mailId: string) => Promise<boolean>;
  /** Takes the right to send an email. Succeeds once for each time that it was queued. */
  readonly claim: (mail: Mail) => Promise<boolean>;
};

/** Claims rows as the real mailer does. They stay pending, so that a test can list them. */
export function storedMailQueue(table: WorkTable, clock: Clock): MailQueue {
  return {
    has: async (mailId) => (await table.get(MailRecord, keys.mail(mailId))) !== undefined,
    // In a cache of its own, so that a count of the caller's reads does not depend on the mailer.
    claim: (mail) => withRequestCache(() => claimMail(table, buildPendingMailRecord(mail, clock.now()), clock.now())),
  };
}

/** For fixtures without a table. An in-memory store calls `add` when it saves. */
export function mailQueueInMemory(): MailQueue & { readonly add: (mails: readonly Mail[]) => void } {
  const queued = new Set<string>();
  const unclaimed = new Set<string>();
  return {
    add: (mails) => {
      for (const { id } of mails) {
        queued.add(id);
        unclaimed.add(id);
      }
    },
    has: (mailId) => Promise.resolve(queued.has(mailId)),
    claim: ({ id }) => Promise.resolve(unclaimed.delete(id)),
  };
}
