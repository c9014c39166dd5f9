import { defineMessages } from "./catalogue.ts";

export const passkeyMessages = defineMessages({
  vi: {
    prompt: "Khi bấm nút, trình duyệt hỏi khóa truy cập của ông/bà (vân tay, khuôn mặt, mã mở máy hoặc khóa USB).",
    failed: "Chưa nhận được khóa truy cập, nên chưa có gì được ghi. Xin bấm lại.",
    otherBrowser:
      "Trình duyệt này chưa lấy được khóa truy cập; trong Zalo và các ứng dụng khác thường không lấy được. Chưa có gì được ghi. Xin chép đường dẫn dưới đây rồi mở bằng Chrome hoặc Safari.",
    linkLabel: "Đường dẫn của trang này",
    copy: "Chép đường dẫn",
    copied: "Đã chép đường dẫn",
    noScript:
      "Trình duyệt này đang chặn mã lệnh nên không hỏi được khóa truy cập. Xin mở trang này bằng Chrome hoặc Safari.",
    refusedTitle: "Cần khóa truy cập của ông/bà",
    refused:
      "Ông/bà đã đăng ký khóa truy cập, nên việc này chỉ được ghi khi có khóa đó. Chưa có gì được ghi; xin bấm lại. Nếu đang ở trong Zalo hay ứng dụng khác, xin mở trang này bằng Chrome hoặc Safari.",
    lost: "Mất khóa? Mở trang Khóa truy cập để nhờ người thứ hai gỡ.",
  },
  en: {
    prompt:
      "When you press the button, your browser asks for your passkey (fingerprint, face, screen lock or USB key).",
    failed: "No passkey was provided, so nothing was recorded. Please press the button again.",
    otherBrowser:
      "This browser could not get your passkey; browsers inside Zalo and other apps seldom can. Nothing was recorded. Please copy the link below and open it in Chrome or Safari.",
    linkLabel: "This page’s link",
    copy: "Copy the link",
    copied: "Link copied",
    noScript:
      "This browser blocks scripts, so it cannot ask for your passkey. Please open this page in Chrome or Safari.",
    refusedTitle: "Your passkey is needed",
    refused:
      "You have registered a passkey, so this action requires it. Nothing was recorded. Please press the button again. If you are inside Zalo or another app, open this page in Chrome or Safari.",
    lost: "Lost your passkey? Open the passkeys page to have a second person remove it.",
  },
});
