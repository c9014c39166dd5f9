import { renderMailBody } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { countDueWarnings } from "./certificate-work.rules.ts";
import { certificateExpiryMessages, formatCertificateExpiry } from "./certificate.messages.ts";

export function certificateExpiryMail(to: Person, expiresAt: Instant, now: Instant): Mail {
  const { effect, renew } = certificateExpiryMessages.vi;
  const subject = formatCertificateExpiry(expiresAt, now, "vi");
  const paragraphs = [`Kính gửi ông/bà ${to.name},`, `${subject}.`, renew, effect];
  const occasion = `${toLocalDate(expiresAt)}-${countDueWarnings(expiresAt, now)}`;
  return {
    id: `certificate-${occasion}-${to.id}`.slice(0, 120),
    kind: "certificate-expiring",
    to: { personId: to.id, name: to.name, email: to.email },
    subject,
    ...renderMailBody(paragraphs.map((text) => ({ kind: "paragraph", text }))),
    about: [to.id],
  };
}
