import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const unitQuestionMessages = defineMessages({
  vi: {
    heading: "Những tên này là đơn vị nào?",
    optional: (button: string) =>
      `Chọn đơn vị rồi bấm “${button}”. Tên nào chưa chọn thì các hàng của tên đó không được nạp.`,
    question: (name: string) => `“${name}” là đơn vị nào?`,
    unanswered: (name: string) => `Xin cho biết “${name}” là đơn vị nào, hoặc sửa tên trong danh sách`,
    moreRows: (count: number) => `và ${count} dòng khác`,
    until: (day: string) => `hoạt động đến ${day}`,
    none: "Không có đơn vị đúng ở đây",
  },
  en: {
    heading: "Which units do these names mean?",
    optional: (button) => `Choose the unit and press “${button}”. Rows without a chosen unit are left out.`,
    question: (name) => `Which unit is “${name}”?`,
    unanswered: (name) => `Say which unit “${name}” is, or correct the name in the list`,
    moreRows: (count) => `and ${count} more`,
    until: (day) => `active until ${day}`,
    none: "None of these",
  },
});
