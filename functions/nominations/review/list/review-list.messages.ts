import { defineMessages } from "../../../platform/messages/catalogue.ts";

export const reviewListMessages = defineMessages({
  vi: {
    waiting: (count: number) => `${count} người chờ ý kiến của ông/bà`,
    none: "Không còn ai chờ ý kiến của ông/bà",
    noneLead: "Các ý kiến đã được ghi. Ông/bà không cần làm gì thêm.",
    papers: "Giấy tờ chung",
    people: "Những người được đề nghị",
    peopleHint: "Đánh dấu những người ông/bà đồng ý. Để trống ở người cần xem riêng.",
    dossier: "Xem hồ sơ",
    toButton: "Xuống nút đồng ý",
    tickAll: "Đánh dấu tất cả",
    choice: "Tôi đã xem và đồng ý với tất cả những người được đánh dấu",
    act: "Đồng ý với những người được đánh dấu",
    then: (next: string) =>
      `Hồ sơ của họ chuyển ngay sang bước “${next}”. Không rút lại được ý kiến này. Hồ sơ của người không được đánh dấu ở lại đây; mở từng hồ sơ để trả lại hoặc không đồng ý.`,
    nobody: "Đánh dấu ít nhất một người",
    goOn: (answered: number, left: number) => `Đã ghi ${answered} người, còn ${left} người`,
    goOnNext: "Chưa ghi hết trong một lần. Bấm nút đồng ý lần nữa để ghi tiếp.",
    refused: (count: number) => `${count} người chưa đồng ý được`,
    refusedNext: (names: string) =>
      `${names}. Mở hồ sơ riêng để xem lý do. Ý kiến về những người khác đã được ghi.`,
  },
  en: {
    waiting: (count) =>
      `${count} ${count === 1 ? "person is" : "people are"} waiting for your answer`,
    none: "No one is waiting for your answer any more",
    noneLead: "The answers are recorded. There is nothing left for you to do.",
    papers: "Shared documents",
    people: "Who is nominated",
    peopleHint: "Tick the people you approve. Leave out anyone you want to look at separately.",
    dossier: "See the dossier",
    toButton: "Skip to the button",
    tickAll: "Tick all of them",
    choice: "I have read the list and approve everyone who is ticked",
    act: "Approve those who are ticked",
    then: (next) =>
      `Their nominations move on to “${next}” at once. This cannot be undone. Those who are not ticked stay here; open a dossier to return or reject it.`,
    nobody: "Tick at least one person",
    goOn: (answered, left) => `${answered} are recorded, ${left} are left`,
    goOnNext: "Not all could be recorded at once. Press the button again to continue.",
    refused: (count) => `${count} could not be approved`,
    refusedNext: (names) => `${names}. Open the dossier to see why. The others are recorded.`,
  },
});
