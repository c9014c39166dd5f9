import type { Mail } from "../../schemas/mail.ts";
import type { Person } from "../../schemas/registry.ts";
import type { SeatProposal } from "../../schemas/seat-change.ts";
import type { Block } from "../platform/mails/letter.ts";
import { dateAndTime, shortDate } from "../../schemas/values/dates.ts";
import { regulationRows } from "./regulate/regulation.rules.ts";
import { roleMail } from "./seat-changes.mails.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  subject: (until: string, number: string) =>
    `Cần ý kiến, hạn ${until}: quy định ${number} về bỏ phiếu`,
  ask: (by: string) =>
    `${by} đề nghị áp dụng quy định mới dưới đây khi kiểm phiếu. Không ai đổi được quy tắc bỏ phiếu một mình, nên cần thêm một người đồng ý; ông/bà là một trong những người có quyền trả lời. Trang trả lời cho thấy kết quả nào của các phiên đã qua sẽ khác.`,
  button: "Xem và trả lời",
  silence:
    "Trước khi có người đồng ý, không có gì thay đổi. Nếu không ai trả lời đến hết hạn, đề nghị tự hết hiệu lực.",
  by: "Người đề nghị",
  until: "Hạn trả lời",
  reason: "Lý do",
  refused: {
    subject: (number: string) => `Không được đồng ý: quy định ${number} về bỏ phiếu`,
    tell: (by: string) =>
      `${by} không đồng ý với đề nghị dưới đây của ông/bà. Quy tắc bỏ phiếu vẫn như cũ.`,
  },
  agreed: {
    subject: (number: string) => `Đã được đồng ý: quy định ${number} về bỏ phiếu`,
    tell: (by: string) =>
      `${by} đã đồng ý với đề nghị dưới đây của ông/bà. Phiên mở từ ngày có hiệu lực trở đi theo quy định này; phiên đã gửi thư mời giữ quy tắc cũ. Trước ngày đó, ông/bà rút lại được trên trang “Danh bạ và vai trò”, mục “Văn bản”.`,
  },
  withdrawn: {
    subject: (number: string) => `Đã rút: quy định ${number} về bỏ phiếu`,
    tell: (by: string) =>
      `${by} đã rút quy định dưới đây trước khi có hiệu lực. Các phiên tiếp tục theo quy tắc hiện nay. Nếu ông/bà thấy việc này không đúng, xin gọi số điện thoại ở cuối thư.`,
  },
};

type Facts = { readonly proposal: Pick<SeatProposal, "by" | "expires" | "id" | "regulates"> };

const rowsOf = (
  regulates: SeatProposal["regulates"],
  more: readonly (readonly [string, string])[] = [],
): Block => ({
  kind: "facts",
  rows: [
    ...(regulates ? regulationRows(regulates, "vi") : []),
    ...more.map(([label, value]) => ({ label, value })),
  ],
});

/** Asks somebody whether a new rule of votes may count. */
export const regulationProposed = ({ proposal }: Facts, to: Person, url: string): Mail => {
  const { id, by, expires, regulates } = proposal;
  const subject = words.subject(shortDate(expires.slice(0, 10)), regulates?.number ?? "");
  const more = [[words.by, by.name] as const, [words.until, dateAndTime(expires, "vi")] as const];
  return roleMail("seat-proposed", `seat-proposed-${id}`, to, subject, [
    { kind: "paragraph", text: words.ask(by.name) },
    rowsOf(regulates, more),
    { kind: "button", label: words.button, url },
    { kind: "paragraph", text: words.silence },
  ]);
};

/** Tells whoever proposed a rule that somebody said no. */
export const regulationRefused = ({ proposal: { id, regulates } }: Facts, to: Person, by: string) =>
  roleMail(
    "seat-refused",
    `seat-refused-${id}`,
    to,
    words.refused.subject(regulates?.number ?? ""),
    [{ kind: "paragraph", text: words.refused.tell(by) }, rowsOf(regulates)],
  );

/** Tells whoever proposed a rule that it will count. */
export const regulationAgreed = ({ proposal: { id, regulates } }: Facts, to: Person, by: string) =>
  roleMail(
    "seat-changed",
    `regulation-agreed-${id}`,
    to,
    words.agreed.subject(regulates?.number ?? ""),
    [{ kind: "paragraph", text: words.agreed.tell(by) }, rowsOf(regulates)],
  );

/** Tells somebody who had a part in a rule that it was withdrawn. */
export const regulationWithdrawn = (
  { proposal: { id, regulates } }: Facts,
  reason: string,
  to: Person,
  by: string,
): Mail =>
  roleMail(
    "seat-changed",
    `regulation-withdrawn-${id}`,
    to,
    words.withdrawn.subject(regulates?.number ?? ""),
    [
      { kind: "paragraph", text: words.withdrawn.tell(by) },
      rowsOf(regulates, [[words.reason, reason]]),
    ],
  );
