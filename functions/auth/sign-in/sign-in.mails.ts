import { linkPlace, type Mail } from "../../../schemas/mail.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Person } from "../../../schemas/registry.ts";
import { letter } from "../../platform/mails/letter.ts";
import { dateAndTime } from "../../../schemas/values/dates.ts";

/** What the mail with a code says. */
const words = {
  subject: "Mã đăng nhập Suy Tôn",
  hello: (name: string) => `Kính gửi ông/bà ${name},`,
  tell: "Ông/bà vừa yêu cầu đăng nhập vào Suy Tôn. Xin nhập mã này vào trang đang mở:",
  code: "Mã đăng nhập",
  until: "Dùng được đến",
  orLink: "Hoặc mở đường dẫn dưới đây trong chính trình duyệt đó, rồi bấm Đăng nhập.",
  button: "Đăng nhập",
  wrong:
    "Mã dùng được một lần. Xin không đưa mã cho ai, kể cả người tự xưng là cán bộ Liên minh. Nếu ông/bà không yêu cầu, xin bỏ qua thư này: chưa có ai đăng nhập.",
};

/** What whoever is not registered reads. Anybody may have typed the address, so it repeats nothing. */
const unknown = {
  subject: "Địa chỉ này chưa có trong danh bạ Suy Tôn",
  hello: "Kính gửi ông/bà,",
  tell: "Có người, có lẽ chính là ông/bà, vừa muốn đăng nhập Suy Tôn bằng địa chỉ thư này. Địa chỉ chưa có trong danh bạ, nên thư này không có mã đăng nhập.",
  next: "Xin thử địa chỉ khác của ông/bà, hoặc nhờ Liên minh hợp tác xã tỉnh ghi tên vào danh bạ. Hợp tác xã chưa có trong danh sách thì tự đăng ký ở đây:",
  button: "Đăng ký hợp tác xã",
  wrong: "Nếu không phải ông/bà, xin bỏ qua thư này.",
};

/** Tells a stranger that there is no code for the address, and what to do. */
export const notRegistered = (id: string, email: string, publicUrl: string): Mail => ({
  id,
  kind: "sign-in-code",
  subject: unknown.subject,
  about: [],
  to: { personId: "applicant", name: email, email },
  ...letter([
    { kind: "paragraph", text: unknown.hello },
    { kind: "paragraph", text: unknown.tell },
    { kind: "paragraph", text: unknown.next },
    { kind: "button", label: unknown.button, url: `${publicUrl}/join` },
    { kind: "paragraph", text: unknown.wrong },
  ]),
});

/** The mail with a code and its link, which are put in when it leaves. */
export const signInCode = (
  id: string,
  to: Person,
  { publicUrl, expires }: { readonly publicUrl: string; readonly expires: Instant },
): Mail => ({
  id,
  kind: "sign-in-code",
  subject: words.subject,
  about: [],
  to: { personId: to.id, name: to.name, email: to.email },
  ...letter([
    { kind: "paragraph", text: words.hello(to.name) },
    { kind: "paragraph", text: words.tell },
    {
      kind: "facts",
      rows: [
        { label: words.code, value: linkPlace },
        { label: words.until, value: dateAndTime(expires, "vi") },
      ],
    },
    { kind: "paragraph", text: words.orLink },
    { kind: "button", label: words.button, url: `${publicUrl}/sign-in/code?code=${linkPlace}` },
    { kind: "paragraph", text: words.wrong },
  ]),
});
