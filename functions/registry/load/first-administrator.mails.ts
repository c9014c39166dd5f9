import { linkPlace, type Mail } from "../../../schemas/mail.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Person } from "../../../schemas/registry.ts";
import { letter } from "../../platform/mails/letter.ts";
import { dateAndTime } from "../../../schemas/values/dates.ts";

/** What the mail to the first administrator says. */
const words = {
  subject: "Ông/bà là quản trị đầu tiên của Suy Tôn",
  hello: "Kính gửi ông/bà,",
  tell: "Hệ thống Suy Tôn vừa được cài đặt, và người cài đặt chọn địa chỉ này làm quản trị danh bạ đầu tiên. Quản trị danh bạ ghi ai giữ vai trò nào.",
  button: "Vào Suy Tôn",
  until: (until: string) =>
    `Đường dẫn dùng được một lần, đến ${until}. Sau đó ông/bà đăng nhập bằng chính địa chỉ này: mỗi lần, một mã được gửi qua thư.`,
  next: "Trang đầu tiên có danh sách việc cần làm để mở nhận hồ sơ, xếp theo thứ tự. Cũng nên bấm vào tên của ông/bà ở đầu trang để thêm khóa truy cập.",
};

/** Brings the first administrator in by a link, which is put in when the mail leaves. */
export const firstAdministrator = (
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
  subject: words.subject,
  to: { personId: to.id, name: to.name, email: to.email },
  ...letter([
    { kind: "paragraph", text: words.hello },
    { kind: "paragraph", text: words.tell },
    { kind: "button", label: words.button, url: `${publicUrl}/sign-in/code?code=${linkPlace}` },
    { kind: "paragraph", text: words.until(dateAndTime(expires, "vi")) },
    { kind: "paragraph", text: words.next },
  ]),
});
