import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const pendingReviewMessages = defineMessages({
  vi: {
    named: "Hồ sơ nêu trong thư",
    begin: "Bắt đầu thẩm định",
    some: "Hồ sơ có hạn gần nhất và hồ sơ mới đến",
    soonNext: "Những hồ sơ vừa có ý kiến đang được chuyển đi. Xin tải lại trang sau ít giây.",
    more: "Đây chỉ là một phần. Bảng ở trên dẫn đến tất cả hồ sơ.",
    listOf: (name: string, others: number, isCut: boolean) =>
      `${name} và ${isCut ? "những" : others} người khác trong một danh sách`,
    due: (day: string) => `hạn ${day}`,
    states: { late: "Quá hạn", due: "Đến hạn", frozen: "Tạm dừng xét", open: "Chờ ý kiến" },
    recorded: "Đã ghi ý kiến của ông/bà",
    recordedShow: "Xem lại ý kiến vừa ghi",
    left: (count: string) => `Còn ${count} hồ sơ chờ ông/bà, kể cả hồ sơ dưới đây.`,
    later: "Để sau, mở hồ sơ tiếp theo",
    back: "Về danh sách chờ ý kiến",
  },
  en: {
    named: "The dossier in your email",
    begin: "Start appraising",
    some: "Those due first, and the latest arrivals",
    soonNext: "Those you have just answered are still being processed. Please reload the page in a few seconds.",
    more: "These are only some. The table above leads to all.",
    listOf: (name, others, isCut) =>
      isCut ? `${name} and others on one list` : `${name} and ${withCount(others, "other")} on one list`,
    due: (day) => `due ${day}`,
    states: { late: "Overdue", due: "Due", frozen: "On hold", open: "Waiting" },
    recorded: "Your answer is recorded",
    recordedShow: "See what was recorded",
    left: (count) => `Remaining, including this one: ${count}.`,
    later: "Leave it for later, and open the next",
    back: "Back to your pending appraisals",
  },
});
