import type { Mail, MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { addSeconds } from "#schemas/values/dates.ts";

/** Providers count the last 24 hours, not a calendar day. */
const daySeconds = 86_400;

/** Two lists at once then leave four tenths of the limit for sign-in codes and ballots. */
const tenthsPerList = 3;

/** Returns how many emails of one list may leave in a day, or undefined if `dailyLimit` is 0, which means none. */
export function toAnnouncementsPerDay(dailyLimit: number): number | undefined {
  return dailyLimit === 0 ? undefined : Math.max(1, Math.floor((dailyLimit * tenthsPerList) / 10));
}

/**
 * Gives each email of a list its day. They queue behind the list's `stored` emails that still wait or have left in the
 * last day, so that a repeated or extended announcement does not take a second share.
 */
export function scheduleAnnouncements(
  mails: readonly Mail[],
  stored: readonly MailRecord[],
  { now, perDay }: { readonly now: Instant; readonly perDay: number | undefined },
): readonly Mail[] {
  if (perDay === undefined) return mails;

  const dayAgo = addSeconds(now, -daySeconds);
  const ahead = stored.filter(({ state, sentAt = "" }) => state === "pending" || sentAt > dayAgo).length;
  return mails.map((mail, index) => {
    const days = Math.floor((ahead + index) / perDay);
    return days === 0 ? mail : { ...mail, notBefore: addSeconds(now, days * daySeconds) };
  });
}

/** The size of a list that takes more than one day. */
export type SlowAnnouncement = { readonly recipients: number; readonly days: number };

export function findSlowAnnouncement(recipients: number, perDay: number): SlowAnnouncement | undefined {
  return recipients > perDay ? { recipients, days: Math.ceil(recipients / perDay) } : undefined;
}
