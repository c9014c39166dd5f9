import { defineMessages } from "../../platform/messages/catalogue.ts";

export const draftMessages = defineMessages({
  vi: {
    lead: (closes: string) => `Có giấy tờ nào, ông/bà tải lên giấy tờ đó. Hạn nộp: ${closes}.`,
    meritOnlyLead: (closes: string) =>
      `Không cần giấy tờ, chỉ cần một câu thành tích. Hạn nộp: ${closes}.`,
    replaceFile: "Thay tệp",
    editPages: "Thêm, sửa trang",
    editFiles: "Thêm, bỏ tệp",
    optional: "Giấy tờ khác, nếu có",
    notSubmitted: "Hồ sơ chưa nộp",
  },
  en: {
    lead: (closes) => `Upload the documents that you have. Submit by ${closes}.`,
    meritOnlyLead: (closes) =>
      `No documents are needed, only one line of merit. Submit by ${closes}.`,
    replaceFile: "Replace the file",
    editPages: "Add or change pages",
    editFiles: "Add or remove files",
    optional: "Other documents, if any",
    notSubmitted: "Not submitted yet",
  },
});
