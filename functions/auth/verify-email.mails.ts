import { renderMailBody } from "#functions/platform/mails/mail-body.ts";
import { linkTokenPlaceholder, type Mail, type MailKind } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { formatDateTime } from "#schemas/values/dates.ts";

/** Text shared by all address verification emails. */
const messages = {
  hello: "Kính gửi ông/bà,",
  code: "Mã xác nhận",
  until: "Dùng được đến",
  orLink: "Nếu trang đó đã đóng, xin mở đường dẫn dưới đây trong chính trình duyệt đó.",
  button: "Mở trang nhập mã",
};

type VerificationMailInput = {
  readonly kind: MailKind;
  readonly subject: string;
  readonly intro: string;
  readonly ifUnexpected: string;
  /** URL of the page where the code is entered. */
  readonly url: string;
  readonly expires: Instant;
};

/**
 * Builds the email with an address verification code. The code replaces a placeholder when the email is sent. The
 * address is unverified, so the email repeats none of the form input.
 */
export const verificationCodeMail = (
  id: string,
  email: string,
  { kind, subject, intro, ifUnexpected, url, expires }: VerificationMailInput,
): Mail => ({
  id,
  kind,
  subject,
  about: [],
  to: { personId: "applicant", name: email, email },
  ...renderMailBody([
    { kind: "paragraph", text: messages.hello },
    { kind: "paragraph", text: intro },
    {
      kind: "facts",
      rows: [
        { label: messages.code, value: linkTokenPlaceholder, isCode: true },
        { label: messages.until, value: formatDateTime(expires, "vi") },
      ],
    },
    { kind: "paragraph", text: messages.orLink },
    { kind: "button", label: messages.button, url: `${url}?code=${linkTokenPlaceholder}` },
    { kind: "paragraph", text: ifUnexpected },
  ]),
});
