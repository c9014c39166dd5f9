import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const unitQuestionMessages = defineMessages({
  vi: {
    heading: "Những tên này là đơn vị nào?",
    question: (name: string) => `“${name}” là đơn vị nào?`,
    unanswered: (name: string) => `Xin cho biết “${name}” là đơn vị nào, hoặc sửa tên trong danh sách`,
    moreRows: (count: number) => `và ${count} dòng khác`,
    until: (day: string) => `hoạt động đến ${day}`,
    none: "Không có đơn vị đúng ở đây",
  },
  en: {
    heading: "Which units do these names mean?",
    question: (name) => `Which unit is “${name}”?`,
    unanswered: (name) => `Say which unit “${name}” is, or correct the name in the list`,
    moreRows: (count) => `and ${count} more`,
    until: (day) => `active until ${day}`,
    none: "None of these",
  },
});
