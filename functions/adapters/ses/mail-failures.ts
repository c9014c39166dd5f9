import { reportFailure } from "#functions/platform/report-failure.ts";
import { MailRecord } from "#schemas/messaging/mail.ts";
import { Id } from "#schemas/primitives.ts";

/**
 * Logs and counts an email that was not sent, and returns false for "not sent". The entry names the record that the
 * email is about. The email's own id would identify the recipient.
 */
export function reportMailFailure(
  error: unknown,
  { kind, about }: { readonly kind: string; readonly about: readonly string[] },
): false {
  reportFailure(error, {
    metric: "MailFailures",
    operation: `Send ${kind} email`,
    recordId: about.find((id) => Id.safeParse(id).success),
  });
  return false;
}

/** Parses a row of the outbox, for `flatMap`. An unreadable row is reported and skipped. */
export function parseMailRecord(row: unknown): MailRecord[] {
  const parsed = MailRecord.safeParse(row);
  if (parsed.success) return [parsed.data];
  reportFailure(parsed.error, {
    metric: "MailFailures",
    operation: "Read waiting email",
  });
  return [];
}
