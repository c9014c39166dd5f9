import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const pledgeMessages = defineMessages({
  vi: {
    title: "Giao ước thi đua đầu năm",
    enteredBy: "Người nhập từ bản giấy",
    target: "Chỉ tiêu",
    pledged: "Đã đăng ký",
    reached: "Đạt được",
    share: "So với đăng ký",
    percent: (percent: number) => `${percent} %`,
    signed: (name: string, position: string, day: string) => `${name}, ${position}, xác nhận ngày ${day}.`,
    late: (reason: string, by: string) => `Đơn vị đăng ký sau hạn, được ${by} đồng ý. Lý do: ${reason}`,
  },
  en: {
    title: "Pledged for the year",
    enteredBy: "Entered from paper by",
    target: "Target",
    pledged: "Pledged",
    reached: "Reached",
    share: "Share of target",
    percent: (percent: number) => `${percent}%`,
    signed: (name: string, position: string, day: string) => `Confirmed by ${name}, ${position}, on ${day}.`,
    late: (reason: string, by: string) =>
      `The unit registered after the deadline, with the approval of ${by}. Reason: ${reason}`,
  },
});
