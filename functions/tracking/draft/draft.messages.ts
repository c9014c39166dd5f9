import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const draftMessages = defineMessages({
  vi: {
    lead: (closes: string) => `Có giấy tờ nào, ông/bà tải lên giấy tờ đó. Hạn nộp: ${closes}.`,
    meritOnlyLead: (closes: string) => `Không cần giấy tờ, chỉ cần một câu thành tích. Hạn nộp: ${closes}.`,
    returnedLead: "Nơi xét chỉ nhận bản đã sửa khi ông/bà nộp lại.",
    notResubmitted: "Hồ sơ chưa nộp lại",
    editText: "Sửa nội dung đề nghị",
    openGenerated: "Mở bản hệ thống soạn",
    resubmit: "Nộp lại",
    optional: "Giấy tờ khác, nếu có",
    notSubmitted: "Hồ sơ chưa nộp",
    ready: (ready: number, total: number) => `Đã có ${ready}/${total} mục`,
    toPrepare: (total: number) => `Cần ${total} mục`,
    checkAndSubmit: "Xem lại và nộp",
    afterSubmit: "Sau khi nộp",
  },
  en: {
    lead: (closes) => `Upload the documents that you have. Submit by ${closes}.`,
    meritOnlyLead: (closes) => `No documents are needed, only one line of merit. Submit by ${closes}.`,
    returnedLead: "The reviewers get your corrections only when you submit again.",
    notResubmitted: "Not submitted again yet",
    editText: "Change the text of the nomination",
    openGenerated: "Open the generated copy",
    resubmit: "Submit again",
    optional: "Other documents, if any",
    notSubmitted: "Not submitted yet",
    ready: (ready, total) => `${ready} of ${total} ready`,
    toPrepare: (total) => `${total} to prepare`,
    checkAndSubmit: "Check and submit",
    afterSubmit: "After you submit",
  },
});
