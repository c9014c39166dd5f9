import { reportFailure, reportTimeout } from "#functions/platform/report-failure.ts";
import { MailRecord } from "#schemas/messaging/mail.ts";
import { Id } from "#schemas/primitives.ts";

type LoggedMail = { readonly kind: string; readonly about: readonly string[] };

/** Logs and counts an email that was not sent, and returns false for "not sent". */
export function reportMailFailure(error: unknown, mail: LoggedMail): false {
  reportFailure(error, { metric: "MailFailures", operation: `Send ${mail.kind} email`, recordId: findRecordId(mail) });
  return false;
}

/** A slow mail server is no failure. The outbox retries, and `OldestUnsentMailAge` tells if the email never leaves. */
export function logMailTimeout(error: unknown, mail: LoggedMail): void {
  reportTimeout(error, { operation: `Send ${mail.kind} email`, recordId: findRecordId(mail) });
}

/** An entry names the record that the email is about. The email's own id would identify the recipient. */
const findRecordId = ({ about }: LoggedMail): string | undefined => about.find((id) => Id.safeParse(id).success);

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
