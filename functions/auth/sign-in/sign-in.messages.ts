import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the pages on which people sign in. */
export const signInWords = catalogue({
  vi: {
    title: "Đăng nhập",
    codeTitle: "Nhập mã đăng nhập",
    sent: (email: string) =>
      `Một thư vừa được gửi đến ${email}. Nếu địa chỉ này có trong danh bạ, trong thư có mã tám chữ số.`,
    codeLead: "Mã tám chữ số nằm trong thư gửi cho ông/bà.",
    code: "Mã trong thư",
    codeHint:
      "Ví dụ: 1234-5678. Mã dùng được một lần, trong mười phút, ở chính trình duyệt này. Có nhiều thư thì mã nào cũng được.",
    comeIn: "Đăng nhập",
    linkLead: "Đánh dấu ô dưới đây rồi bấm nút để đăng nhập. Đường dẫn này dùng được một lần.",
    consent: "Tôi muốn đăng nhập trên thiết bị này",
    missingTitle: "Chưa thấy thư?",
    missing:
      "Xin đợi vài phút và xem cả mục thư rác. Nếu thư nói địa chỉ chưa có trong danh bạ: hãy thử địa chỉ khác của ông/bà, hoặc nhờ Liên minh hợp tác xã tỉnh ghi tên vào danh bạ. Hợp tác xã chưa có trong danh sách thì tự đăng ký được ở dưới.",
    another: "Gửi mã mới",
    otherAddress: "Dùng địa chỉ khác",
    elsewhereTitle: "Mã này được yêu cầu ở trình duyệt khác",
    elsewhere: (code: string) =>
      `Để không ai khác dùng được, mã chỉ có tác dụng ở nơi ông/bà đã yêu cầu. Hãy quay lại đó và nhập ${code}.`,
    here: "Đăng nhập ở trình duyệt này",
    errors: {
      address: "Ghi đủ địa chỉ thư điện tử, ví dụ ten@lienminhhtx.vn",
      notSent:
        "Hệ thống thư hiện không nhận thư, nên mã chưa được gửi. Địa chỉ đã ghi còn ở dưới: xin bấm lại sau vài phút, hoặc dùng khóa truy cập.",
      tooOften:
        "Đã có quá nhiều mã được yêu cầu cho địa chỉ này hoặc ở trình duyệt này. Chưa gửi thêm thư nào; mã đã gửi vẫn dùng được trong mười phút. Xin thử lại sau một giờ, hoặc dùng khóa truy cập.",
      code: "Mã này chưa đúng, đã dùng rồi, đã hết hạn hoặc được yêu cầu ở trình duyệt khác. Hãy xem lại thư mới nhất, hoặc gửi mã mới",
      codesTooOften:
        "Đã nhập quá nhiều mã ở trình duyệt này. Xin thử lại sau một giờ, hoặc dùng khóa truy cập",
    },
    passkeyTitle: "Đăng nhập bằng khóa truy cập",
    passkeyLead:
      "Dành cho ai đã thêm khóa vào Suy Tôn. Khi bấm nút, trình duyệt hỏi vân tay, khuôn mặt, mã mở máy hoặc khóa USB của ông/bà.",
    passkeyRefused: "Khóa này chưa mở được Suy Tôn",
    passkeyRefusedNext:
      "Chưa có ai đăng nhập. Xin bấm lại, hoặc nhận mã qua thư rồi thêm khóa ở trang Khóa truy cập. Khóa thêm từ lâu có thể phải thêm lại.",
    byMail: "Nhận mã qua thư",
  },
  en: {
    title: "Sign in",
    codeTitle: "Enter your code",
    sent: (email: string) =>
      `A mail has just been sent to ${email}. If the address is registered, there is a code of eight digits in it.`,
    codeLead: "The code of eight digits is in the mail sent to you.",
    code: "Code from the mail",
    codeHint:
      "For example 1234-5678. It works once, for ten minutes, in this browser. If you have several mails, any of their codes will do.",
    comeIn: "Sign in",
    linkLead: "Tick the box and press the button to sign in. This link works once.",
    consent: "I want to sign in on this device",
    missingTitle: "No mail?",
    missing:
      "Wait a few minutes and look among the spam too. If the mail says that the address is not registered: try another address of yours, or ask your provincial cooperative alliance to register you. A cooperative that is not listed can ask for it below.",
    another: "Send a new code",
    otherAddress: "Use another address",
    elsewhereTitle: "This code was asked for in another browser",
    elsewhere: (code: string) =>
      `So that nobody else can use it, it works only where you asked for it. Go back there and enter ${code}.`,
    here: "Sign in in this browser",
    errors: {
      address: "Enter the whole mail address, for example name@office.vn",
      notSent:
        "The mail service takes no mails at present, so no code was sent. The address is kept below: press again in a few minutes, or use a passkey.",
      tooOften:
        "Too many codes were asked for, for this address or in this browser. No further mail was sent; codes sent before still work for ten minutes. Try again in an hour, or use a passkey.",
      code: "This code is wrong, was used before, has expired, or was asked for in another browser. Look at the newest mail, or send a new code",
      codesTooOften:
        "Too many codes were entered in this browser. Try again in an hour, or use a passkey",
    },
    passkeyTitle: "Sign in with a passkey",
    passkeyLead:
      "For people who have added a passkey to Suy Tôn. When you press the button, your browser asks for your fingerprint, face, screen lock or USB key.",
    passkeyRefused: "This passkey does not open Suy Tôn yet",
    passkeyRefusedNext:
      "Nobody was signed in. Press the button again, or get a code by mail and add the passkey on your page of passkeys. One from long ago may have to be added anew.",
    byMail: "Get a code by mail",
  },
});
