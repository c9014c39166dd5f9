import { defineMessages } from "./catalogue.ts";

export const passkeyMessages = defineMessages({
  vi: {
    prompt: "Khi bấm nút, trình duyệt hỏi khóa truy cập của ông/bà (vân tay, khuôn mặt, mã mở máy hoặc khóa USB).",
    failed: "Chưa nhận được khóa truy cập, nên chưa có gì được ghi. Xin bấm lại.",
    noScript: "Trình duyệt này đang chặn mã lệnh nên không hỏi được khóa truy cập.",
    refusedTitle: "Cần khóa truy cập của ông/bà",
    refused:
      "Ông/bà đã đăng ký khóa truy cập, nên việc này chỉ được ghi khi có khóa đó. Chưa có gì được ghi; xin bấm lại.",
    lost: "Mất khóa? Mở trang Khóa truy cập để nhờ người thứ hai gỡ.",
  },
  en: {
    prompt:
      "When you press the button, your browser asks for your passkey (fingerprint, face, screen lock or USB key).",
    failed: "No passkey was provided, so nothing was recorded. Please press the button again.",
    noScript: "This browser blocks scripts, so it cannot ask for your passkey.",
    refusedTitle: "Your passkey is needed",
    refused:
      "You have registered a passkey, so this action requires it. Nothing was recorded. Please press the button again.",
    lost: "Lost your passkey? Open the passkeys page to have a second person remove it.",
  },
});
