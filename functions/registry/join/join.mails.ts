import { verificationCodeMail } from "#functions/auth/verify-email.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";

const messages = {
  subject: "Mã xác nhận địa chỉ thư, Suy Tôn",
  intro:
    "Có người, có lẽ chính là ông/bà, đang đăng ký hợp tác xã vào Suy Tôn bằng địa chỉ thư này. Để gửi đơn, xin nhập mã sau vào trang đang mở:",
  ifUnexpected: "Nếu không phải ông/bà, xin bỏ qua thư này: không có mã thì không có đơn nào được gửi.",
};

/** Builds the email with the code that verifies the address of a person registering a cooperative. */
export const joinCodeMail = (
  id: string,
  email: string,
  { publicUrl, expires }: { readonly publicUrl: string; readonly expires: Instant },
): Mail =>
  verificationCodeMail(`join-${id}`, email, {
    kind: "join-code",
    ...messages,
    expires,
    url: `${publicUrl}${routes.joinCode()}`,
  });
