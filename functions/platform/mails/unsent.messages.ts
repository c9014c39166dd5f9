import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Advice about an email that never left. It does not call the address sound, because a mistyped domain can also wait. */
export const unsentMessages = defineMessages({
  vi: {
    waiting: "Thư còn chờ ở phía hệ thống, chưa đi được. Xin gọi điện cho người nhận và báo người vận hành.",
    expired:
      "Thư chưa từng được gửi đi, và hệ thống đã thôi gửi lại. Xin gọi điện cho người nhận và báo người vận hành.",
  },
  en: {
    waiting: "The email still waits on our side. Please phone its reader, and tell the operator.",
    expired: "The email never left, and is no longer retried. Please phone its reader, and tell the operator.",
  },
});
