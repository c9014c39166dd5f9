import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { maxWebhooks } from "./webhooks.rules.ts";

/** Messages that explain why a webhook delivery failed. */
type FailureMessages = {
  readonly unknownName: string;
  readonly unreachable: string;
  readonly slow: string;
  readonly insecure: string;
  readonly refused: (status: string) => string;
};

export const webhookMessages = defineMessages({
  vi: {
    title: "Báo cho phần mềm khác",
    lead: "Khi một hồ sơ được nộp, chuyển bước, bị trả lại, có quyết định hoặc kết thúc, hệ thống gọi các địa chỉ dưới đây. Tin báo có mã hồ sơ, danh hiệu, đơn vị và bước; không có tên người, không có phiếu bầu.",
    known: "Đang được báo",
    none: "Chưa báo cho phần mềm nào.",
    added: (name: string, day: string) => `${name} thêm ngày ${day}`,
    never: "Chưa có hồ sơ nào chuyển bước từ khi thêm.",
    toldAt: (at: string) => `Đã nhận tin gần nhất lúc ${at}.`,
    failing: (since: string, why: string) =>
      `Không nhận tin từ ${since} (${why}). Tin được giữ lại và gửi lại 5 phút một lần.`,
    secret: "Khóa để kiểm tra chữ ký",
    secretHint:
      "Gửi khóa này cho người quản lý phần mềm nhận tin, không gửi chung với địa chỉ. Chữ ký theo chuẩn Standard Webhooks.",
    test: "Gửi thử",
    ending: "Thôi báo cho địa chỉ này",
    endHint:
      "Địa chỉ và khóa mất ngay, tin chưa nhận không gửi nữa. Thêm lại sau này thì phần mềm nhận tin cần khóa mới.",
    end: "Thôi báo",
    newTitle: "Thêm một địa chỉ",
    url: "Địa chỉ nhận tin",
    urlHint: "Do cơ quan nhận tin cung cấp. Ví dụ: https://thidua.example.vn/nhan-tin",
    add: "Thêm địa chỉ",
    back: "Về trang Thiết lập",
    why: {
      unknownName: "không có tên miền này",
      unreachable: "không kết nối được tới máy chủ nhận tin",
      slow: "máy chủ nhận tin không trả lời kịp",
      insecure: "kết nối không an toàn: máy chủ nhận tin chưa có chứng thư hợp lệ",
      refused: (status: string) => `phần mềm nhận tin trả lời lỗi ${status}`,
    } satisfies FailureMessages,
    problems: {
      address: "Ghi địa chỉ đầy đủ, bắt đầu bằng https:// và có tên miền; không dùng địa chỉ số, không kèm mật khẩu",
      many: `Đã có ${maxWebhooks} địa chỉ; hãy bỏ một địa chỉ không dùng nữa trước`,
    },
    said: {
      known: "Địa chỉ này đã có trong danh sách",
      added: "Đã thêm địa chỉ",
      ended: "Đã thôi báo cho địa chỉ đó",
      taken: "Địa chỉ đã nhận tin thử",
      "not-taken": (why: string) =>
        `Địa chỉ không nhận tin thử: ${why}. Xin hỏi người quản lý phần mềm nhận tin; các tin khác vẫn được giữ lại`,
    },
  },
  en: {
    title: "Notify other systems",
    lead: "These addresses are called when a nomination is submitted, reaches a stage, is returned, is decided or ends. They receive its id, award, unit and stage, but no personal names and no ballot data.",
    known: "Current addresses",
    none: "No addresses have been added yet.",
    added: (name: string, day: string) => `Added by ${name} on ${day}`,
    never: "No nomination has changed since it was added.",
    toldAt: (at: string) => `Last successful delivery: ${at}.`,
    failing: (since: string, why: string) =>
      `Deliveries have been failing since ${since} (${why}). Missed notifications are kept and retried every five minutes.`,
    secret: "Signing secret",
    secretHint:
      "Send this to the other system’s administrator, separately from the address. Signatures follow Standard Webhooks.",
    test: "Send a test",
    ending: "Remove this address",
    endHint:
      "The address and its secret are removed immediately, and undelivered notifications are dropped. If you add it again, it gets a new secret.",
    end: "Remove",
    newTitle: "Add an address",
    url: "Address that receives the notifications",
    urlHint: "Ask the other office for it. For example: https://awards.example.vn/calls",
    add: "Add the address",
    back: "Back to the settings",
    why: {
      unknownName: "the domain name was not found",
      unreachable: "the other system cannot be reached",
      slow: "the other system did not respond in time",
      insecure: "the connection is not secure: the other system has no valid certificate",
      refused: (status) => `the other system responded with error ${status}`,
    },
    problems: {
      address: "Enter a full address that starts with https:// and has a domain name, with no IP address or password",
      many: `The limit of ${maxWebhooks} addresses has been reached. Remove an unused one first`,
    },
    said: {
      known: "This address is already on the list",
      added: "The address was added",
      ended: "The address was removed",
      taken: "The test was delivered",
      "not-taken": (why) =>
        `The test could not be delivered: ${why}. Contact the other system’s administrator. Other notifications are kept and will be retried`,
    },
  },
});
