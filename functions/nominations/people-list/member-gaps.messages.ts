import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const memberGapMessages = defineMessages({
  vi: {
    withGap: (count: number) => `${count} hồ sơ sẽ không được nộp, vì giấy tờ riêng còn thiếu trang`,
    withGapNext: "Bấm vào tên để xem chỗ còn thiếu.",
    unchecked: (count: number) => `Trang này chưa xem giấy tờ riêng của ${count} hồ sơ`,
    uncheckedNext: "Hồ sơ nào còn thiếu trang sẽ không được nộp. Nộp xong, trang này cho biết đó là hồ sơ của ai.",
    submit: "Nộp những hồ sơ đủ giấy tờ",
  },
  en: {
    withGap: (count) => `${withCount(count, "dossier", "dossiers")} will not be submitted: pages are missing`,
    withGapNext: "Select a name to see what that person’s own documents lack.",
    unchecked: (count) => `This page has not checked the own documents of ${withCount(count, "dossier", "dossiers")}`,
    uncheckedNext: "A dossier that lacks a page will not be submitted. This page then shows whose it is.",
    submit: "Submit the complete dossiers",
  },
});
