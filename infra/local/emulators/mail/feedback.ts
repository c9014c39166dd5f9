/*
 * Like SES's mailbox simulator, the emulator chooses what happens to an email by the start of its address. Any other
 * address that starts with `bounce` is refused permanently.
 */

const transient = (bounceSubType: string, status?: string, diagnosticCode?: string) => ({
  bounce: {
    bounceType: "Transient",
    bounceSubType,
    bouncedRecipients: [status === undefined ? {} : { action: "failed", status, diagnosticCode }],
  },
});

const feedbackByPrefix: readonly (readonly [string, object])[] = [
  ["bounce-full", transient("MailboxFull", "4.2.2", "smtp; 452 4.2.2 Mailbox full")],
  ["bounce-expired", transient("General", "4.4.7", "smtp; 550 4.4.7 Message expired")],
  ["bounce-tls", transient("General", "4.7.0", "smtp; 454 4.7.0 STARTTLS is not offered")],
  ["ooto", transient("General")],
  ["complaint", { complaint: { complaintFeedbackType: "abuse" } }],
];

/** Returns the `bounce` or `complaint` part of SES's event about an address, if it has one. */
export const findFeedback = (address: string): object | undefined =>
  feedbackByPrefix.find(([prefix]) => address.toLowerCase().startsWith(prefix))?.[1];

/** Lists the recipients about whom SES sends an event. Some of them did receive the email. */
export const listReportedRecipients = (envelope: {
  readonly bounced: readonly string[];
  readonly delivered: readonly string[];
}): string[] => [...envelope.bounced, ...envelope.delivered.filter((to) => findFeedback(to))];
