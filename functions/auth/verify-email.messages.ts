import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for the page on which a user verifies an email address with a code. */
export const verifyEmailMessages = defineMessages({
  vi: {
    codeTitle: "Nhập mã vừa gửi cho ông/bà",
    codeLead: (email: string) =>
      `Thư có mã tám chữ số vừa được gửi đến ${email}. Nhập mã thì những gì ông/bà điền được gửi đi.`,
    linkLead: "Mã tám chữ số nằm trong thư gửi cho ông/bà. Nhập mã thì những gì ông/bà điền được gửi đi.",
    code: "Mã trong thư",
    codeHint: "Ví dụ: 1234-5678. Mã dùng được trong một giờ, ở chính trình duyệt này.",
    send: "Gửi đi",
    missingTitle: "Chưa thấy thư?",
    missing: "Xin đợi vài phút, và xem cả mục thư rác. Những gì ông/bà đã điền được giữ nguyên.",
    another: "Gửi mã mới",
    change: "Sửa những gì đã điền",
    startAgain: "Điền lại từ đầu",
    errors: {
      crowded:
        "Hệ thống đang nhận quá nhiều yêu cầu gửi thư, nên mã chưa được gửi. Những gì đã điền còn ở dưới; xin thử lại sau một giờ, hoặc dùng mạng khác",
      tooOften:
        "Đã có quá nhiều mã được yêu cầu cho địa chỉ này hoặc ở trình duyệt này. Những gì đã điền còn ở dưới; xin thử lại sau một giờ",
      held: "Đây là bản dữ liệu khôi phục hoặc sao chép, chưa được phép gửi thư, nên mã chưa được gửi. Những gì đã điền còn ở dưới; xin báo người vận hành đưa bản này vào sử dụng chính thức",
      notSent:
        "Hệ thống thư hiện không nhận thư, nên mã chưa được gửi. Những gì đã điền còn ở dưới; xin bấm lại sau vài phút",
      code: "Mã này chưa đúng, đã dùng rồi, đã hết hạn hoặc được yêu cầu ở trình duyệt khác. Hãy xem lại thư mới nhất, hoặc gửi mã mới",
      codesTooOften: "Đã nhập quá nhiều mã ở trình duyệt này. Xin thử lại sau một giờ",
    },
  },
  en: {
    codeTitle: "Enter the code sent to you",
    codeLead: (email: string) =>
      `An email with an eight-digit code has just been sent to ${email}. Enter the code to submit your form.`,
    linkLead: "The eight-digit code is in the email sent to you. Enter it to submit your form.",
    code: "Code from the email",
    codeHint: "For example 1234-5678. It is valid for one hour, in this browser only.",
    send: "Send it",
    missingTitle: "No email?",
    missing: "Wait a few minutes and check your spam folder. What you entered has been kept.",
    another: "Send a new code",
    change: "Change what you filled in",
    startAgain: "Fill the form in again",
    errors: {
      crowded:
        "The system is receiving too many requests for email, so no code was sent. What you entered is shown below; try again in an hour, or from another network",
      tooOften:
        "Too many codes have been requested for this address or from this browser. What you entered is shown below; try again in an hour",
      held: "This is a restored copy that may not send email yet, so no code was sent. What you entered is shown below; ask the operator to declare it live",
      notSent:
        "The email service is unavailable, so no code was sent. What you entered is shown below; try again in a few minutes",
      code: "This code is wrong, already used, expired, or was requested in another browser. Check the latest email, or send a new code",
      codesTooOften: "Too many codes were entered in this browser. Try again in an hour",
    },
  },
});
