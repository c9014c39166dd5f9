import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const daysOffMessages = defineMessages({
  vi: {
    title: "Ngày nghỉ",
    lead: "Thời hạn không tính thứ Bảy, Chủ nhật và các ngày dưới đây. Xin so với thông báo hằng năm của Chính phủ, và ghi thêm ngày còn thiếu.",
    listTitle: "Ngày nghỉ sắp tới",
    day: "Ngày",
    source: "Căn cứ",
    builtIn: "Lịch có sẵn",
    affected: "Việc đến hạn hôm đó",
    dossiersDue: (count: number) => `${count} hồ sơ`,
    voteCloses: "Phiên kết thúc:",
    addTitle: "Ghi thêm ngày nghỉ",
    date: "Ngày nghỉ",
    notice: "Văn bản thông báo",
    noticeHint: "Ví dụ: Thông báo 11483/TB-BNV.",
    consequence:
      "Đã ghi thì không xóa được. Hồ sơ đến hạn hôm đó được dời sang ngày làm việc tiếp theo, trong vòng một giờ. Giờ kết thúc phiên bỏ phiếu và đợt xét không đổi.",
    add: "Ghi ngày nghỉ",
    added: (day: string) => `Đã ghi ngày nghỉ: ${day}`,
    alreadyOff: "Ngày này đã là ngày nghỉ.",
    back: "Về trang Thiết lập",
  },
  en: {
    title: "Days off",
    lead: "Deadlines skip weekends and the days below. Compare them with the government’s yearly notice, and add any that is missing.",
    listTitle: "Coming days off",
    day: "Day",
    source: "Source",
    builtIn: "Built-in calendar",
    affected: "Due on that day",
    dossiersDue: (count) => withCount(count, "dossier"),
    voteCloses: "Vote closes:",
    addTitle: "Add a day off",
    date: "Day off",
    notice: "Notice that announces it",
    noticeHint: "For example: Thông báo 11483/TB-BNV.",
    consequence:
      "An entry cannot be removed. Within an hour, a dossier that is due on this day moves to the next working day. Votes and seasons close as planned.",
    add: "Add the day off",
    added: (day) => `Day off added: ${day}`,
    alreadyOff: "This day is already off.",
    back: "Back to the settings",
  },
});
