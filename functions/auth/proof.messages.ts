import { catalogue } from "../platform/messages/catalogue.ts";

/** Words of the page on which somebody proves a mail address by a code. */
export const proofWords = catalogue({
  vi: {
    codeTitle: "Nhập mã vừa gửi cho ông/bà",
    codeLead: (email: string) =>
      `Thư có mã tám chữ số vừa được gửi đến ${email}. Nhập mã thì những gì ông/bà điền được gửi đi.`,
    linkLead:
      "Mã tám chữ số nằm trong thư gửi cho ông/bà. Nhập mã thì những gì ông/bà điền được gửi đi.",
    code: "Mã trong thư",
    codeHint: "Ví dụ: 1234-5678. Mã dùng được trong một giờ, ở chính trình duyệt này.",
    send: "Gửi đi",
    missingTitle: "Chưa thấy thư?",
    missing: "Xin đợi vài phút, và xem cả mục thư rác. Những gì ông/bà đã điền được giữ nguyên.",
    another: "Gửi mã mới",
    change: "Sửa những gì đã điền",
    startAgain: "Điền lại từ đầu",
    errors: {
      tooOften:
        "Đã có quá nhiều mã được yêu cầu cho địa chỉ này hoặc ở trình duyệt này. Những gì đã điền còn ở dưới; xin thử lại sau một giờ",
      notSent:
        "Hệ thống thư hiện không nhận thư, nên mã chưa được gửi. Những gì đã điền còn ở dưới; xin bấm lại sau vài phút",
      code: "Mã này chưa đúng, đã dùng rồi, đã hết hạn hoặc được yêu cầu ở trình duyệt khác. Hãy xem lại thư mới nhất, hoặc gửi mã mới",
      codesTooOften: "Đã nhập quá nhiều mã ở trình duyệt này. Xin thử lại sau một giờ",
    },
  },
  en: {
    codeTitle: "Enter the code sent to you",
    codeLead: (email: string) =>
      `A mail with a code of eight digits has just been sent to ${email}. Entering it sends what you filled in.`,
    linkLead:
      "The code of eight digits is in the mail sent to you. Entering it sends what you filled in.",
    code: "Code from the mail",
    codeHint: "For example 1234-5678. It works for an hour, in this browser.",
    send: "Send it",
    missingTitle: "No mail?",
    missing: "Wait a few minutes and look among the spam too. What you filled in is kept.",
    another: "Send a new code",
    change: "Change what you filled in",
    startAgain: "Fill the form in again",
    errors: {
      tooOften:
        "Too many codes were asked for, for this address or in this browser. What you filled in is below; try again in an hour",
      notSent:
        "The mail service takes no mails at present, so no code was sent. What you filled in is below; press again in a few minutes",
      code: "This code is wrong, was used before, has expired, or was asked for in another browser. Look at the newest mail, or send a new code",
      codesTooOften: "Too many codes were entered in this browser. Try again in an hour",
    },
  },
});
