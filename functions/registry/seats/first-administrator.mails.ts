import { renderMailBody } from "#functions/platform/mails/mail-body.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";

const messages = {
  subject: "Ông/bà là quản trị đầu tiên của Suy Tôn",
  hello: "Kính gửi ông/bà,",
  intro:
    "Hệ thống Suy Tôn vừa được cài đặt, và người cài đặt chọn địa chỉ này làm quản trị danh bạ đầu tiên. Quản trị danh bạ ghi ai giữ vai trò nào.",
  button: "Vào Suy Tôn",
  until: (until: string) =>
    `Đường dẫn dùng được một lần, đến ${until}. Sau đó ông/bà đăng nhập bằng chính địa chỉ này: mỗi lần, một mã được gửi qua thư.`,
  next: "Trang đầu tiên có danh sách việc cần làm để mở nhận hồ sơ, xếp theo thứ tự. Cũng nên bấm vào tên của ông/bà ở đầu trang, rồi chọn “Khóa truy cập” để thêm một khóa.",
};

/**
 * Builds the email with the first administrator's sign-in link. The secret replaces the link's placeholder when the
 * email is sent.
 */
export const firstAdministratorMail = (
  to: Person,
  {
    publicUrl,
    expires,
    occasion,
  }: { readonly publicUrl: string; readonly expires: Instant; readonly occasion: string },
): Mail => ({
  id: `first-administrator-${occasion}`,
  kind: "first-administrator",
  about: [],
  subject: messages.subject,
  to: { personId: to.id, name: to.name, email: to.email },
  ...renderMailBody([
    { kind: "paragraph", text: messages.hello },
    { kind: "paragraph", text: messages.intro },
    {
      kind: "button",
      label: messages.button,
      url: `${publicUrl}${routes.signInCode()}?code=${linkTokenPlaceholder}`,
    },
    { kind: "paragraph", text: messages.until(formatDateTime(expires, "vi")) },
    { kind: "paragraph", text: messages.next },
  ]),
});
