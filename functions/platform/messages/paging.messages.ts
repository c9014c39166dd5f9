import { defineMessages } from "./catalogue.ts";

export const pagingMessages = defineMessages({
  vi: {
    label: "Các trang",
    cut: "Danh sách còn tiếp.",
    mayBeCut: "Danh sách có thể còn tiếp.",
    first: "Về đầu danh sách",
    next: "Xem tiếp",
  },
  en: {
    label: "Pages",
    cut: "The list continues.",
    mayBeCut: "The list may continue.",
    first: "Back to the start",
    next: "Show more",
  },
});
