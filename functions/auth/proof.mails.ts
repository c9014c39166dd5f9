import { linkPlace, type Mail, type MailKind } from "../../schemas/mail.ts";
import type { Instant } from "../../schemas/primitives.ts";
import { letter } from "../platform/mails/letter.ts";
import { dateAndTime } from "../../schemas/values/dates.ts";

/** What the mail says that is the same whatever an address is proven for. */
const words = {
  hello: "Kính gửi ông/bà,",
  code: "Mã xác nhận",
  until: "Dùng được đến",
  orLink: "Nếu trang đó đã đóng, xin mở đường dẫn dưới đây trong chính trình duyệt đó.",
  button: "Mở trang nhập mã",
};

type Proof = {
  readonly kind: MailKind;
  readonly subject: string;
  readonly tell: string;
  readonly wrong: string;
  /** Where the code is entered. */
  readonly url: string;
  readonly expires: Instant;
};

/**
 * The mail with the code that proves an address; the code is put in when it leaves. It goes to an address that
 * anybody may have typed, so it repeats nothing.
 */
export const proofMail = (
  id: string,
  email: string,
  { kind, subject, tell, wrong, url, expires }: Proof,
): Mail => ({
  id,
  kind,
  subject,
  about: [],
  to: { personId: "applicant", name: email, email },
  ...letter([
    { kind: "paragraph", text: words.hello },
    { kind: "paragraph", text: tell },
    {
      kind: "facts",
      rows: [
        { label: words.code, value: linkPlace },
        { label: words.until, value: dateAndTime(expires, "vi") },
      ],
    },
    { kind: "paragraph", text: words.orLink },
    { kind: "button", label: words.button, url: `${url}?code=${linkPlace}` },
    { kind: "paragraph", text: wrong },
  ]),
});
