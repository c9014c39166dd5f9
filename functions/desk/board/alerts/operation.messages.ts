import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const operationMessages = defineMessages({
  vi: {
    held: "Đây là bản sao khôi phục: hệ thống không gửi thư và không gọi webhook",
    heldNext:
      "Thư được giữ lại, không mất, và sẽ gửi khi người vận hành xác nhận đây là hệ thống chính thức. Đến lúc đó, mã đăng nhập cũng không được gửi.",
    delayed: "Có thư đã chờ hơn một giờ mà chưa gửi được",
    delayedNext: "Hệ thống tự gửi lại mỗi giờ, thư cũ trước. Những người sau chưa nhận được thư:",
    bounced: "Có thư không tới nơi trong 30 ngày qua",
    bouncedNext: "Xin kiểm tra địa chỉ trong danh bạ. Những người sau không nhận được thư, mới nhất trước:",
    expired: "Có thư chưa từng được gửi đi, và hệ thống đã thôi gửi lại",
    expiredNext: "Xin báo người vận hành, và gọi điện cho những người sau:",
    recipients: (count: number) => `${count} người nhận`,
    failed: "Thư không tới nơi vì hộp thư của người nhận",
    failures: {
      temporary: "hộp thư đầy hoặc máy chủ thư không trả lời; dịch vụ thư đã thôi gửi lại",
      tls: "máy chủ thư của người nhận không có mã hóa TLS; cần địa chỉ khác, hoặc nhờ người vận hành đổi thiết lập TLS",
      complaint:
        "người nhận đã báo thư rác, nên các thư sau bị chặn; cần địa chỉ khác, hoặc nhờ người vận hành bỏ chặn",
    },
  },
  en: {
    held: "This is a restored copy: it sends no email and calls no webhook",
    heldNext:
      "Emails are kept, and are sent once the operator declares this copy live. Until then, sign-in codes are not sent either.",
    delayed: "Some emails have been waiting for over an hour",
    delayedNext: "They are retried every hour, oldest first. These people have not received theirs:",
    bounced: "Some emails of the last 30 days were not delivered",
    bouncedNext: "Check the addresses in the registry. These people did not receive theirs, newest first:",
    expired: "Some emails never left, and are no longer retried",
    expiredNext: "Please tell the operator, and phone these people:",
    recipients: (count: number) => `Recipients: ${count}`,
    failed: "Emails failed at the recipient's mailbox",
    failures: {
      temporary: "the mailbox is full or its server does not respond; the mail service has stopped trying",
      tls: "the recipient's mail server offers no TLS; use another address, or ask the operator to change the TLS setting",
      complaint:
        "the recipient reported spam, so further emails are blocked; use another address, or ask the operator to unblock it",
    },
  },
});
