import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const remindLateMessages = defineMessages({
  vi: {
    title: "Nhắc những nơi quá hạn",
    lead: "Mỗi người nhận một thư về các hồ sơ quá hạn của mình, nhiều nhất mỗi ngày một thư.",
    button: (count: number) => (count === 1 ? "Nhắc nơi quá hạn" : `Nhắc cả ${count} nơi quá hạn`),
    send: (count: number) => `Gửi thư nhắc ${count} nơi`,
    reached: (count: number) => (count === 0 ? "Chưa nhắc được nơi nào" : `Hôm nay đã nhắc ${count} nơi`),
    waiting: (names: string) => `Thư đang chờ gửi: ${names}. Việc gấp, xin gọi điện.`,
    remaining: (names: string) =>
      `Chưa kịp nhắc: ${names}. Xin bấm gửi lần nữa; nếu vẫn còn, xin mở nơi đó để xem vướng mắc.`,
    none: "Không có nơi nào cần nhắc.",
    columns: { holder: "Nơi giữ", people: "Người nhận", count: "Hồ sơ quá hạn", state: "Thư nhắc" },
    states: {
      vacant: "Không gửi: chưa có ai giữ vai trò này",
      unreached: "Thư chưa tới: xin gọi điện",
      enough: "Không gửi: đã hết lượt nhắc, xin gọi điện",
      separate: "Không nhắc chung: xin mở nơi này để xử lý",
      due: "Sẽ gửi",
      queued: "Thư đang chờ gửi; hệ thống sẽ tự gửi",
      reached: "Đã nhắc hôm nay",
    },
  },
  en: {
    title: "Remind the late holders",
    lead: "Each person gets one email about their overdue nominations, and at most one a day.",
    button: (count) => (count === 1 ? "Remind the late holder" : `Remind all ${count} late holders`),
    send: (count) => `Email ${withCount(count, "holder")}`,
    reached: (count) => (count === 0 ? "Nobody has been reminded" : `${count} reminded today`),
    waiting: (names) => `The email waits to be sent: ${names}. If it is urgent, please phone.`,
    remaining: (names) => `Not yet reminded: ${names}. Send again; if a holder remains, open it to see what is wrong.`,
    none: "No holder needs a reminder.",
    columns: { holder: "Holder", people: "Recipients", count: "Overdue", state: "Reminder" },
    states: {
      vacant: "Not sent: nobody holds this role",
      unreached: "Email has not arrived: please phone",
      enough: "Not sent: no reminder is left, please phone",
      separate: "Not included: open this holder to act",
      due: "Will be sent",
      queued: "The email waits, and will be sent automatically",
      reached: "Reminded today",
    },
  },
});
