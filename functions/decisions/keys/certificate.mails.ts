import { buildMail } from "#functions/platform/mails/envelope.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { countDueWarnings } from "./certificate-work.rules.ts";
import { certificateExpiryMessages, formatCertificateExpiry } from "./certificate.messages.ts";

export function certificateExpiryMail(to: Person, expiresAt: Instant, now: Instant): Mail {
  const { effect, renew } = certificateExpiryMessages.vi;
  const subject = formatCertificateExpiry(expiresAt, now, "vi");
  const occasion = `${toLocalDate(expiresAt)}-${countDueWarnings(expiresAt, now)}`;
  return buildMail(to, {
    id: `certificate-${occasion}-${to.id}`,
    kind: "certificate-expiring",
    subject,
    blocks: [`${subject}.`, renew, effect].map(paragraph),
    about: [to.id],
  });
}
