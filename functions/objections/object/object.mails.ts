import type { Mail } from "../../../schemas/mail.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { proofMail } from "../../auth/proof.mails.ts";

const words = {
  subject: "Mã xác nhận địa chỉ thư, Suy Tôn",
  tell: "Có người, có lẽ chính là ông/bà, muốn gửi ý kiến về một đề nghị khen thưởng bằng địa chỉ thư này. Để gửi, xin nhập mã sau vào trang đang mở:",
  wrong: "Nếu không phải ông/bà, xin bỏ qua thư này: không có mã thì không có gì được gửi.",
};

/** The mail with the code that proves the address of whoever objects. */
export const objectCode = (
  id: string,
  email: string,
  { url, expires }: { readonly url: string; readonly expires: Instant },
): Mail => proofMail(`objection-${id}`, email, { kind: "objection-code", ...words, url, expires });
