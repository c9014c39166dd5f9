import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { LostWork } from "#schemas/runtime/operation.ts";
import { formatDateTime } from "#schemas/values/dates.ts";

export const lostWorkMessages = defineMessages({
  vi: {
    title: "Hệ thống đã được khôi phục từ bản sao lưu",
    period: ({ since, until }: LostWork) =>
      `Việc làm từ ${formatDateTime(since, "vi")} đến ${formatDateTime(until, "vi")} có thể đã mất.`,
    link: "Đường dẫn trong thư gửi vào thời gian đó có thể không mở được nữa. Nếu thư của ông/bà gửi vào lúc ấy, xin mở thư mới nhất, hoặc đăng nhập ở trang đầu để xem việc đang chờ. Nếu không thấy, xin liên hệ theo thông tin dưới đây.",
    receipt:
      "Nếu ông/bà bỏ phiếu trong thời gian đó, xin mở thư mới nhất về phiên này để xem có cần bỏ phiếu lại không.",
  },
  en: {
    title: "The system was restored from a backup",
    period: ({ since, until }) =>
      `Work from ${formatDateTime(since, "en")} to ${formatDateTime(until, "en")} may have been lost.`,
    link: "A link in an email from that time may no longer open. If yours is from then, open your newest email, or sign in on the home page to see your tasks. If you find nothing, use the contact below.",
    receipt: "If you voted in that time, open the newest email about this vote to see whether you must vote again.",
  },
});
