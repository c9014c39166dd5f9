import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const reuseMessages = defineMessages({
  vi: {
    papers: { "submission-letter": "tờ trình", minutes: "biên bản" },
    ask: (paper: string, lender: string, nominee: string) =>
      `Đơn vị đã nộp ${paper} trong hồ sơ của ${lender}. Giấy đó có ghi cả đề nghị này cho ${nominee} không?`,
    view: (paper: string) => `Xem ${paper} đã nộp`,
    act: (paper: string) => `Có, dùng lại ${paper}`,
    refused: "Chưa dùng lại được giấy tờ đó",
    refusedNext:
      "Hồ sơ này hoặc hồ sơ có giấy tờ đó đã thay đổi, nên không có tệp nào được thêm. Hãy xem lại các mục dưới đây, và tải lên giấy tờ còn thiếu.",
  },
  en: {
    papers: { "submission-letter": "letter", minutes: "minutes" },
    ask: (paper, lender, nominee) =>
      `Your unit submitted the ${paper} in the dossier of ${lender}. Does that paper also name ${nominee} for this award?`,
    view: (paper) => `See the submitted ${paper}`,
    act: (paper) => `Yes, reuse the ${paper}`,
    refused: "That paper could not be reused",
    refusedNext:
      "This dossier, or the one with that paper, has changed, so no file was added. Check the list below, and upload what is missing.",
  },
});
