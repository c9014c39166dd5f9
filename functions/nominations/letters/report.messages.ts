import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { GeneratedSlot } from "#schemas/catalogue/documents/slots.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { pendingHeadName } from "../dossier/checklist.rules.ts";

/** Messages for the generated report and letter and their confirmation by the unit's head. */
export const reportMessages = defineMessages({
  vi: {
    title: "Báo cáo và tờ trình",
    names: { "achievement-report": "báo cáo thành tích", "submission-letter": "tờ trình" },
    and: "và",
    ready: "Hệ thống đã soạn xong từ những gì ông/bà trả lời. Còn một việc: người đứng đầu đơn vị xác nhận nội dung.",
    leftMailbox: (name: string) =>
      `Cần xin xác nhận lại: hộp thư nhận đề nghị gửi ${name} đã đổi chủ hoặc đã được thay, nên đường dẫn cũ không còn dùng được`,
    reopenedTitle: "Cần xác nhận lại",
    reopened: "Nội dung đã sửa sau khi được xác nhận, nên giấy tờ do hệ thống soạn đã được bỏ ra khỏi hồ sơ.",
    missingTitle: "Còn vài chỗ chưa trả lời",
    missing: "Những gì đã điền vẫn được lưu. Trả lời xong, giấy tờ tự có.",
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
    act: "Hoàn tất giấy tờ",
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
      `Thư được gửi tới ${email}. Khi người ấy xác nhận, giấy tờ tự vào hồ sơ và ông/bà được báo. Trong lúc chờ, ông/bà làm tiếp các mục khác được.`,
    bouncedTitle: (email: string) => `Thư gửi tới ${email} không tới nơi`,
    bounced: "Xin kiểm tra địa chỉ dưới đây rồi gửi lại.",
    doneTitle: "Giấy tờ đã có trong hồ sơ",
    confirmedBy: (name: string, at: string) => `${name} đã xác nhận lúc ${at}.`,
    reopens: "Nếu sửa nội dung có in trong giấy tờ do hệ thống soạn, giấy tờ đó phải được xác nhận lại.",
    editWarningTitle: (name: string) => `${name} đã xác nhận nội dung này`,
    editWarning:
      "Nếu ông/bà sửa nội dung có in trong giấy tờ do hệ thống soạn, dù chỉ một chữ, giấy tờ đó sẽ ra khỏi hồ sơ cho tới khi được xác nhận lại. Câu thành tích không in ở đó, trừ khi hồ sơ chỉ có câu ấy.",
    askAgain: "Gửi lại thư, hoặc đổi người xác nhận",
    back: "Về hồ sơ, làm mục tiếp theo",
    read: { "achievement-report": "Đọc báo cáo thành tích", "submission-letter": "Đọc tờ trình" },
    change: "Sửa nội dung",
    own: "Muốn ký tay, đóng dấu?",
    ownLead: "In ra, ký, đóng dấu, rồi chụp hoặc quét và gửi lên. Giấy tờ của riêng đơn vị cũng được.",
    download: {
      "achievement-report": "Tải báo cáo thành tích (PDF)",
      "submission-letter": "Tải tờ trình (PDF)",
    },
    upload: "Gửi giấy tờ đã ký",
    offer: "Chưa có? Để hệ thống soạn",
    waits: (name: string) => `Đang chờ ${name} xác nhận`,
    link: {
      title: "Xin đọc và xác nhận",
      lead: (by: string, unit: string, documents: string) =>
        `${by} đã soạn ${documents} của ${unit}. Ông/bà là người đứng đầu: nếu nội dung đúng, xin xác nhận ở cuối trang. Xác nhận của ông/bà được ghi nhận qua liên kết.`,
      sendBack: {
        title: "Có chỗ chưa đúng? Trả lại để sửa",
        consequence: (by: string) => `${by} nhận thư có lý do. Đường dẫn này luôn mở bản mới nhất.`,
        reason: "Cần sửa chỗ nào?",
        error: "Ghi chỗ cần sửa, từ 5 đến 1.000 ký tự. Ví dụ: Doanh thu là 3.200 triệu đồng.",
        act: "Trả lại báo cáo",
        done: (by: string) => `Đã trả lại để ${by} sửa`,
        forOfficer: (head: string) => `${head} trả lại báo cáo để sửa`,
      },
      choice: "Tôi đã đọc và xác nhận nội dung trên là đúng",
      act: "Xác nhận giấy tờ",
      lastYear: (figure: string) => `(năm trước: ${figure})`,
      doneTitle: "Đã xác nhận",
      done: (by: string) => `Giấy tờ đã vào hồ sơ và ${by} được báo. Ông/bà không cần làm gì thêm.`,
      changedTitle: "Nội dung vừa được sửa",
      changed: "Lần xác nhận vừa rồi chưa được ghi. Xin đọc bản mới dưới đây rồi xác nhận.",
      notEditableTitle: "Hồ sơ đã được nộp",
      notEditable: "Ông/bà không cần làm gì thêm.",
      unfinishedTitle: "Nội dung đang được viết tiếp",
      unfinished: (by: string) => `${by} chưa viết xong. Xin mở lại đường dẫn này sau.`,
    },
  },
  en: {
    title: "Report and letter",
    names: { "achievement-report": "the achievement report", "submission-letter": "the submission letter" },
    and: "and",
    ready: "The text is generated from your answers. One step is left: the head of the unit confirms it.",
    leftMailbox: (name: string) =>
      `Ask for the confirmation again: the mailbox at which ${name} was asked has changed hands or been replaced, so the link no longer works`,
    reopenedTitle: "To be confirmed again",
    reopened:
      "The text was changed after it had been confirmed, so the generated documents were removed from the dossier.",
    missingTitle: "Some questions are still open",
    missing: "What you typed is saved. Once the questions are answered, the documents will be ready.",
    fill: "Continue answering",
    scoreTitle: "Your unit has not scored itself yet",
    score: "The points are part of the report, so that the head confirms everything at once.",
    toScore: "Score yourselves",
    who: (unit: string) => `Who is the head of ${unit}?`,
    me: "I am, and I confirm that the text below is true",
    other: "Someone else, who will get an email to read and confirm it",
    name: "Full name of the head",
    email: "Their email address",
    emailHint: "For example: giamdoc@htxpoko.vn. No account is needed.",
    act: "Complete the documents",
    errors: {
      who: "Choose who is the head of the unit",
      name: "Enter the full name. For example: Nguyễn Văn An",
      email: "Enter the email address. For example: giamdoc@htxpoko.vn",
      unlisted:
        "The provincial alliance has not confirmed your unit yet, so no email can be sent to others. What you typed is saved; come back once the unit is confirmed",
      own: "This is your own name or address. If you are the head of the unit, choose “I am”",
    },
    askedTitle: (name: string) => `Waiting for ${name} to confirm`,
    asked: (email: string) =>
      `An email goes to ${email}. Once the head confirms, the documents are added to the dossier and you will be notified. You can continue with the rest in the meantime.`,
    bouncedTitle: (email: string) => `The email to ${email} was not delivered`,
    bounced: "Check the address below and send it again.",
    doneTitle: "The documents are in the dossier",
    confirmedBy: (name: string, at: string) => `${name} confirmed them at ${at}.`,
    reopens: "If anything that the generated documents print is changed, they have to be confirmed again.",
    editWarningTitle: (name: string) => `${name} has confirmed this text`,
    editWarning:
      "If you change even one letter that the generated documents print, they leave the dossier until they are confirmed again. They print the merit line only if it is the dossier’s only text.",
    askAgain: "Send the email again, or ask someone else",
    back: "Back to the dossier for the next step",
    read: { "achievement-report": "Read the report", "submission-letter": "Read the letter" },
    change: "Edit the text",
    own: "Prefer to sign by hand?",
    ownLead:
      "Print, sign and stamp them, then photograph or scan them and send them in. You can also use your own documents.",
    download: {
      "achievement-report": "Download the report (PDF)",
      "submission-letter": "Download the letter (PDF)",
    },
    upload: "Send signed documents",
    offer: "Do not have one? Have it generated",
    waits: (name: string) => `Waiting for ${name} to confirm`,
    link: {
      title: "Please read and confirm",
      lead: (by, unit, documents) =>
        `${by} has prepared ${documents} of ${unit}. As its head, please confirm at the end of the page if the text is correct. Your confirmation is recorded through this link.`,
      sendBack: {
        title: "Something is wrong? Send it back",
        consequence: (by: string) => `${by} gets your reason by email. This link always opens the latest text.`,
        reason: "What needs correcting?",
        error: "Say what to correct, in 5 to 1,000 characters. Example: Revenue was 3,200 million.",
        act: "Send the report back",
        done: (by: string) => `Sent back to ${by} for correction`,
        forOfficer: (head: string) => `${head} sent the report back for correction`,
      },
      choice: "I have read the text above and confirm that it is correct",
      act: "Confirm the text",
      lastYear: (figure: string) => `(last year: ${figure})`,
      doneTitle: "Confirmed",
      done: (by: string) =>
        `The documents are in the dossier, and ${by} is notified. There is nothing more for you to do.`,
      changedTitle: "The text has just been changed",
      changed: "Your confirmation was not recorded. Read the current text below, then confirm it.",
      notEditableTitle: "The dossier was submitted",
      notEditable: "There is nothing more for you to do.",
      unfinishedTitle: "The text is still being written",
      unfinished: (by: string) => `${by} has not finished it. Open this link again later.`,
    },
  },
});

/** Names generated documents within a sentence. */
export function nameDocuments(slots: readonly GeneratedSlot[], language: Language): string {
  const { names, and } = reportMessages[language];
  return slots.map((slot) => names[slot]).join(` ${and} `);
}

/** Returns the status hint for the generated report and letter while they are not yet in the dossier. */
export function reportStatusHint(nomination: Pick<Nomination, "head">, language: Language): string {
  const messages = reportMessages[language];
  const headName = pendingHeadName(nomination);
  if (headName !== undefined) return messages.waits(headName);
  const { head } = nomination;
  if (head?.hasLeftMailbox) return messages.leftMailbox(head.name);
  if (head?.returned !== undefined) return `${messages.link.sendBack.forOfficer(head.name)}: “${head.returned}”`;
  return head ? messages.reopenedTitle : messages.offer;
}
