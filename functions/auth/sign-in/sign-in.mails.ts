import { buildMail } from "#functions/platform/mails/envelope.mails.ts";
import { renderMailBody } from "#functions/platform/mails/mail-body.ts";
import type { LinkPurpose } from "#schemas/auth/link.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";

const messages = {
  subject: "Mã đăng nhập Suy Tôn",
  intro: "Ông/bà vừa yêu cầu đăng nhập vào Suy Tôn. Xin nhập mã này vào trang đang mở:",
  code: "Mã đăng nhập",
  until: "Dùng được đến",
  orLink: "Hoặc mở đường dẫn dưới đây trong chính trình duyệt đó, rồi bấm Đăng nhập.",
  button: "Đăng nhập",
  ifUnexpected:
    "Mã dùng được một lần. Xin không đưa mã cho ai, kể cả người tự xưng là cán bộ Liên minh. Nếu ông/bà không yêu cầu, xin bỏ qua thư này: chưa có ai đăng nhập.",
};

/** Text for an unregistered address. The address is unverified, so the email repeats no user input. */
const notRegisteredMessages = {
  subject: "Địa chỉ này chưa có trong danh bạ Suy Tôn",
  hello: "Kính gửi ông/bà,",
  intro:
    "Có người, có lẽ chính là ông/bà, vừa muốn đăng nhập Suy Tôn bằng địa chỉ thư này. Địa chỉ chưa có trong danh bạ, nên thư này không có mã đăng nhập. Nếu ông/bà đang được nhờ xác nhận báo cáo, cho ý kiến hoặc bỏ phiếu thay, đường dẫn được gửi lại trong một thư riêng.",
  next: "Xin thử địa chỉ khác của ông/bà, hoặc nhờ Liên minh hợp tác xã tỉnh ghi tên vào danh bạ. Hợp tác xã chưa có trong danh sách thì tự đăng ký ở đây:",
  button: "Đăng ký hợp tác xã",
  ifUnexpected: "Nếu không phải ông/bà, xin bỏ qua thư này.",
};

/** Builds the email that tells an unregistered address that there is no sign-in code, and what to do next. */
export const notRegisteredMail = (id: string, email: string, publicUrl: string): Mail => ({
  id,
  kind: "sign-in-code",
  subject: notRegisteredMessages.subject,
  about: [],
  to: { personId: "applicant", name: email, email },
  ...renderMailBody([
    { kind: "paragraph", text: notRegisteredMessages.hello },
    { kind: "paragraph", text: notRegisteredMessages.intro },
    { kind: "paragraph", text: notRegisteredMessages.next },
    { kind: "button", label: notRegisteredMessages.button, url: `${publicUrl}${routes.join()}` },
    { kind: "paragraph", text: notRegisteredMessages.ifUnexpected },
  ]),
});

/** Builds the email with a sign-in code and link. The code replaces a placeholder when the email is sent. */
export const signInCodeMail = (
  id: string,
  to: Person,
  { publicUrl, expires }: { readonly publicUrl: string; readonly expires: Instant },
): Mail =>
  buildMail(to, {
    id,
    kind: "sign-in-code",
    subject: messages.subject,
    blocks: [
      { kind: "paragraph", text: messages.intro },
      {
        kind: "facts",
        rows: [
          { label: messages.code, value: linkTokenPlaceholder, isCode: true },
          { label: messages.until, value: formatDateTime(expires, "vi") },
        ],
      },
      { kind: "paragraph", text: messages.orLink },
      {
        kind: "button",
        label: messages.button,
        url: `${publicUrl}${routes.signInCode()}?code=${linkTokenPlaceholder}`,
      },
      { kind: "paragraph", text: messages.ifUnexpected },
    ],
  });

/** The tasks that a person without an account can be asked to do. */
export const guestTaskTitles: Readonly<Partial<Record<LinkPurpose, string>>> = {
  report: "Xác nhận báo cáo thành tích",
  office: "Cho ý kiến hiệp y",
  ballot: "Bỏ phiếu thay",
};
