import { countDueWarnings } from "#functions/decisions/keys/certificate-work.rules.ts";
import { certificateExpiryMail } from "#functions/decisions/keys/certificate.mails.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Instant } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { administratorSeat } from "#schemas/work/obligation.ts";
import { sendNewMails } from "./reminders/send-new-mails.ts";

/** Stores when the signing certificate expires, for the pages, and warns the administrators. Returns that time. */
export async function watchCertificate(
  deps: Pick<Deps, "certificateExpiry" | "clock" | "mailer" | "mailRecords" | "operation" | "registry">,
  storedExpiry: Instant | undefined,
): Promise<Instant | undefined> {
  const expiresAt = await deps.certificateExpiry();
  if (expiresAt !== storedExpiry)
    await deps.operation.update((status) => ({ ...status, certificateExpiresAt: expiresAt }));
  const now = deps.clock.now();
  if (expiresAt === undefined || countDueWarnings(expiresAt, now) === 0) return expiresAt;
  const holders = await deps.registry.listSeatHolders(administratorSeat, toLocalDate(now));
  await sendNewMails(
    deps,
    holders.map(({ person }) => certificateExpiryMail(person, expiresAt, now)),
  );
  return expiresAt;
}
