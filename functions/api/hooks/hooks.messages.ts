import { catalogue } from "../../platform/messages/catalogue.ts";
import { mostHooks } from "./hooks.rules.ts";

/** Why a call was not taken: what the network or the other system said of it, in words. */
type Why = {
  readonly unknownName: string;
  readonly unreachable: string;
  readonly slow: string;
  readonly insecure: string;
  readonly refused: (status: string) => string;
};

/** Words of the page that says which systems of other offices are told of changes. */
export const hooksWords = catalogue({
  vi: {
    title: "Báo cho phần mềm khác",
    lead: "Khi một hồ sơ được nộp, chuyển bước, bị trả lại, có quyết định hoặc kết thúc, hệ thống gọi các địa chỉ dưới đây. Tin báo có mã hồ sơ, danh hiệu, đơn vị và bước; không có tên người, không có phiếu bầu.",
    known: "Đang được báo",
    none: "Chưa báo cho phần mềm nào.",
    added: (name: string, day: string) => `${name} thêm ngày ${day}`,
    never: "Chưa có hồ sơ nào đi tiếp từ khi thêm.",
    toldAt: (at: string) => `Đã nhận tin gần nhất lúc ${at}.`,
    failing: (since: string, why: string) =>
      `Không nhận tin từ ${since} (${why}). Tin được giữ lại và gửi lại 5 phút một lần.`,
    secret: "Khóa để kiểm tra chữ ký",
    secretHint:
      "Gửi khóa này cho người quản lý phần mềm kia, không gửi chung với địa chỉ. Chữ ký theo chuẩn Standard Webhooks.",
    test: "Gửi thử",
    ending: "Thôi báo cho địa chỉ này",
    endHint:
      "Địa chỉ và khóa mất ngay, tin chưa nhận không gửi nữa. Thêm lại sau này thì phần mềm kia cần khóa mới.",
    end: "Thôi báo",
    newTitle: "Thêm một địa chỉ",
    url: "Địa chỉ nhận tin",
    urlHint: "Cơ quan kia cho biết. Ví dụ: https://thidua.example.vn/nhan-tin",
    add: "Thêm địa chỉ",
    back: "Về danh bạ",
    why: {
      unknownName: "không có tên miền này",
      unreachable: "không kết nối được tới máy kia",
      slow: "máy kia không trả lời kịp",
      insecure: "kết nối không an toàn: máy kia chưa có chứng thư hợp lệ",
      refused: (status: string) => `phần mềm kia trả lời lỗi ${status}`,
    } satisfies Why,
    problems: {
      address:
        "Ghi địa chỉ đầy đủ, bắt đầu bằng https:// và có tên miền; không dùng địa chỉ số, không kèm mật khẩu",
      known: "Địa chỉ này đã có trong danh sách",
      many: `Đã có ${mostHooks} địa chỉ; hãy bỏ một địa chỉ không dùng nữa trước`,
    },
    said: {
      added: "Đã thêm địa chỉ",
      ended: "Đã thôi báo cho địa chỉ đó",
      changed: "Chưa có gì thay đổi: vừa có tin gửi đi, xin bấm lại",
      taken: "Địa chỉ đã nhận tin thử",
      "not-taken": (why: string) =>
        `Địa chỉ không nhận tin thử: ${why}. Xin hỏi người quản lý phần mềm kia; các tin khác vẫn được giữ lại`,
    },
  },
  en: {
    title: "Tell other systems",
    lead: "When a nomination is sent in, reaches a stage, comes back, is decided or ends, these addresses are called. They learn its id, award, unit and stage; no name of a person, and nothing of any ballot.",
    known: "Told today",
    none: "No system is told yet.",
    added: (name: string, day: string) => `Added by ${name} on ${day}`,
    never: "No nomination has moved on since.",
    toldAt: (at: string) => `Took its latest call at ${at}.`,
    failing: (since: string, why: string) =>
      `Has taken nothing since ${since} (${why}). What it misses is kept and sent again every five minutes.`,
    secret: "Key to check signatures with",
    secretHint:
      "Pass it on to whoever runs the other system, apart from the address. Signatures follow Standard Webhooks.",
    test: "Send a test",
    ending: "Stop telling this address",
    endHint:
      "The address and its key go at once, and what it has missed is not sent any more. Added again, it needs a new key.",
    end: "Stop telling",
    newTitle: "Add an address",
    url: "Address that takes the calls",
    urlHint: "The other office knows it. For example: https://awards.example.vn/calls",
    add: "Add the address",
    back: "Back to the registry",
    why: {
      unknownName: "there is no such name",
      unreachable: "the other system cannot be reached",
      slow: "the other system did not answer in time",
      insecure: "the connection is not safe: the other system has no valid certificate",
      refused: (status) => `the other system answered with error ${status}`,
    },
    problems: {
      address:
        "Give a whole address that begins with https:// and has a name; no numbers in its place, and no password",
      known: "This address is on the list",
      many: `There are ${mostHooks} addresses; end one that nobody uses first`,
    },
    said: {
      added: "The address was added",
      ended: "That address is not told any more",
      changed: "Nothing has changed: a call went out just now, please try again",
      taken: "The address took the test",
      "not-taken": (why) =>
        `The address did not take the test: ${why}. Ask whoever runs the other system; other calls are kept for it`,
    },
  },
});
