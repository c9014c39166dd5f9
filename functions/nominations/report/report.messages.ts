import type { Nomination } from "../../../schemas/nomination.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { askedHead } from "../checklist.rules.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the papers that are made of what was typed, and of whoever answers for them. */
export const reportWords = catalogue({
  vi: {
    title: "Báo cáo và tờ trình",
    ready:
      "Hệ thống đã soạn xong từ những gì ông/bà trả lời. Còn một việc: người đứng đầu đơn vị xác nhận, thay cho chữ ký và con dấu.",
    reopenedTitle: "Cần xác nhận lại",
    reopened: "Nội dung đã sửa sau khi được xác nhận, nên hai giấy tờ cũ đã được bỏ ra khỏi hồ sơ.",
    missingTitle: "Còn vài chỗ chưa trả lời",
    missing: "Những gì đã điền vẫn được lưu. Trả lời xong, hai giấy tờ tự có.",
    fill: "Trả lời tiếp",
    scoreTitle: "Còn phải tự chấm điểm",
    score: "Bảng tự chấm điểm nằm trong báo cáo, để người đứng đầu xác nhận tất cả một lần.",
    toScore: "Tự chấm điểm",
    who: (unit: string) => `Ai đứng đầu ${unit}?`,
    me: "Tôi, và tôi xác nhận nội dung dưới đây là đúng",
    other: "Người khác. Gửi thư để người ấy đọc và xác nhận",
    name: "Họ và tên người đứng đầu",
    email: "Địa chỉ thư điện tử của người ấy",
    emailHint: "Ví dụ: giamdoc@htxpoko.vn. Người ấy không cần tài khoản.",
    act: "Hoàn tất hai giấy tờ",
    errors: {
      who: "Chọn ai đứng đầu đơn vị",
      name: "Điền họ và tên. Ví dụ: Nguyễn Văn An",
      email: "Điền địa chỉ thư. Ví dụ: giamdoc@htxpoko.vn",
      unlisted:
        "Liên minh HTX tỉnh chưa xác nhận đơn vị của ông/bà, nên chưa gửi thư cho người khác được. Những gì đã điền vẫn còn; xác nhận xong, hãy quay lại đây",
      own: "Đây là tên hoặc địa chỉ của chính ông/bà. Nếu ông/bà đứng đầu đơn vị, hãy chọn “Tôi”",
    },
    askedTitle: (name: string) => `Đang chờ ${name} xác nhận`,
    asked: (email: string) =>
      `Thư đã được gửi tới ${email}. Khi người ấy xác nhận, hai giấy tờ tự vào hồ sơ và ông/bà được báo. Trong lúc chờ, ông/bà làm tiếp các mục khác được.`,
    cameBackTitle: (email: string) => `Thư gửi tới ${email} không tới nơi`,
    cameBack: "Xin kiểm tra địa chỉ dưới đây rồi gửi lại.",
    doneTitle: "Hai giấy tờ đã có trong hồ sơ",
    confirmedBy: (name: string, at: string) => `${name} đã xác nhận lúc ${at}.`,
    reopens: "Nếu sửa nội dung, hai giấy tờ phải được xác nhận lại.",
    askAgain: "Gửi lại thư, hoặc đổi người xác nhận",
    back: "Về hồ sơ, làm mục tiếp theo",
    read: { "achievement-report": "Đọc báo cáo thành tích", "submission-letter": "Đọc tờ trình" },
    change: "Sửa nội dung",
    own: "Muốn ký tay, đóng dấu?",
    ownLead:
      "In ra, ký, đóng dấu, rồi chụp hoặc quét và gửi lên. Giấy tờ của riêng đơn vị cũng được.",
    download: {
      "achievement-report": "Tải báo cáo thành tích (PDF)",
      "submission-letter": "Tải tờ trình (PDF)",
    },
    upload: "Gửi giấy tờ đã ký",
    offer: "Hệ thống soạn sẵn, chỉ cần xác nhận",
    waits: (name: string) => `Đang chờ ${name} xác nhận`,
    link: {
      title: "Xin đọc và xác nhận",
      lead: (by: string, unit: string) =>
        `${by} đã soạn báo cáo thành tích và tờ trình của ${unit}. Ông/bà là người đứng đầu: nếu nội dung đúng, xin xác nhận ở cuối trang. Việc này thay cho chữ ký.`,
      wrong: (by: string) =>
        `Có chỗ chưa đúng? Đừng xác nhận; xin báo ${by} sửa. Đường dẫn này luôn mở bản mới nhất.`,
      choice: "Tôi đã đọc và xác nhận nội dung hai giấy tờ là đúng",
      act: "Xác nhận hai giấy tờ",
      doneTitle: "Đã xác nhận",
      done: (by: string) =>
        `Hai giấy tờ đã vào hồ sơ và ${by} đã được báo. Ông/bà không cần làm gì thêm.`,
      changedTitle: "Nội dung vừa được sửa",
      changed: "Lần xác nhận vừa rồi chưa được ghi. Xin đọc bản mới dưới đây rồi xác nhận.",
      sealedTitle: "Hồ sơ đã được nộp",
      sealed: "Ông/bà không cần làm gì thêm.",
      unfinishedTitle: "Nội dung đang được viết tiếp",
      unfinished: (by: string) => `${by} chưa viết xong. Xin mở lại đường dẫn này sau.`,
    },
  },
  en: {
    title: "Report and letter",
    ready:
      "They are made of your answers. One thing is left: the head of the unit confirms them, in place of signature and seal.",
    reopenedTitle: "To be confirmed again",
    reopened:
      "The text was changed after it had been confirmed, so the two papers were taken out of the dossier.",
    missingTitle: "Some questions are still open",
    missing: "What you typed is kept. Once they are answered, both papers are there.",
    fill: "Go on answering",
    scoreTitle: "You have yet to score yourselves",
    score: "The points stand in the report, so that the head confirms all of it at once.",
    toScore: "Score yourselves",
    who: (unit: string) => `Who is the head of ${unit}?`,
    me: "I am, and I confirm that what stands below is true",
    other: "Somebody else, who gets a mail to read and confirm it",
    name: "Full name of the head",
    email: "Their mail address",
    emailHint: "For example: giamdoc@htxpoko.vn. No account is needed.",
    act: "Complete both papers",
    errors: {
      who: "Choose who is the head of the unit",
      name: "Give the full name. For example: Nguyễn Văn An",
      email: "Give the mail address. For example: giamdoc@htxpoko.vn",
      unlisted:
        "The provincial alliance has not confirmed your unit yet, so no mail can be sent to others. What you typed is kept; come back once it has",
      own: "This is your own name or address. If you are the head of the unit, choose “I am”",
    },
    askedTitle: (name: string) => `Waiting for ${name} to confirm`,
    asked: (email: string) =>
      `A mail has gone to ${email}. Once it is answered, both papers are in the dossier and you are told. Meanwhile you can go on with the rest.`,
    cameBackTitle: (email: string) => `The mail to ${email} did not arrive`,
    cameBack: "Look at the address below and send it again.",
    doneTitle: "Both papers are in the dossier",
    confirmedBy: (name: string, at: string) => `${name} confirmed them at ${at}.`,
    reopens: "If the text is changed, they have to be confirmed again.",
    askAgain: "Send the mail again, or ask somebody else",
    back: "Back to the dossier, to what is next",
    read: { "achievement-report": "Read the report", "submission-letter": "Read the letter" },
    change: "Change what they say",
    own: "Rather sign by hand?",
    ownLead:
      "Print, sign and stamp them, then photograph or scan them and send them in. Papers of your own will do, too.",
    download: {
      "achievement-report": "Download the report (PDF)",
      "submission-letter": "Download the letter (PDF)",
    },
    upload: "Send signed papers",
    offer: "Prepared for you; it only has to be confirmed",
    waits: (name: string) => `Waiting for ${name} to confirm`,
    link: {
      title: "Please read and confirm",
      lead: (by: string, unit: string) =>
        `${by} has prepared the achievement report and the submission letter of ${unit}. You are its head: if they are right, confirm them at the end of the page. This takes the place of your signature.`,
      wrong: (by: string) =>
        `Something is wrong? Do not confirm, but tell ${by}. This link always shows the newest text.`,
      choice: "I have read both papers and confirm that they are correct",
      act: "Confirm both papers",
      doneTitle: "Confirmed",
      done: (by: string) =>
        `Both papers are in the dossier, and ${by} was told. There is nothing more for you to do.`,
      changedTitle: "The text has just been changed",
      changed: "Your word was not recorded. Read what stands below now, then confirm it.",
      sealedTitle: "The dossier was submitted",
      sealed: "There is nothing more for you to do.",
      unfinishedTitle: "The text is still being written",
      unfinished: (by: string) => `${by} has not finished it. Open this link again later.`,
    },
  },
});

/** How the papers that the system makes stand, as long as they are not in the dossier. */
export const reportHint = (nomination: Pick<Nomination, "head">, language: Language): string => {
  const words = reportWords[language];
  const asked = askedHead(nomination);
  if (asked !== undefined) return words.waits(asked);
  return nomination.head ? words.reopenedTitle : words.offer;
};
