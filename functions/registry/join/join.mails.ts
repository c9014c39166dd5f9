import type { Mail } from "../../../schemas/mail.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { proofMail } from "../../auth/proof.mails.ts";

const words = {
  subject: "Mã xác nhận địa chỉ thư, Suy Tôn",
  tell: "Có người, có lẽ chính là ông/bà, đang đăng ký hợp tác xã vào Suy Tôn bằng địa chỉ thư này. Để gửi đơn, xin nhập mã sau vào trang đang mở:",
  wrong: "Nếu không phải ông/bà, xin bỏ qua thư này: không có mã thì không có đơn nào được gửi.",
};

/** The mail with the code that proves the address of whoever registers a cooperative. */
export const joinCode = (
  id: string,
  email: string,
  { publicUrl, expires }: { readonly publicUrl: string; readonly expires: Instant },
): Mail =>
  proofMail(`join-${id}`, email, {
    kind: "join-code",
    ...words,
    expires,
    url: `${publicUrl}/join/code`,
  });
