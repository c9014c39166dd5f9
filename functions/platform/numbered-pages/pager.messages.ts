import { defineMessages } from "../messages/catalogue.ts";

export const pagerMessages = defineMessages({
  vi: {
    label: "Các trang",
    previous: "Trang trước",
    next: "Trang sau",
    position: (number: number, count: number) => `Trang ${number}/${count}`,
  },
  en: {
    label: "Pages",
    previous: "Previous page",
    next: "Next page",
    position: (number: number, count: number) => `Page ${number} of ${count}`,
  },
});
