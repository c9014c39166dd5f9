import type { Mail } from "../../schemas/mail.ts";
import type { Person } from "../../schemas/registry.ts";
import type { SeatProposal } from "../../schemas/seat-change.ts";
import type { Block } from "../platform/mails/letter.ts";
import { dateAndTime, shortDate } from "../../schemas/values/dates.ts";
import { mergerLine } from "../../schemas/rules/merger.rules.ts";
import { roleMail } from "./seat-changes.mails.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  subject: (until: string, name: string) => `Cần ý kiến, hạn ${until}: sáp nhập thành ${name}`,
  ask: (by: string) =>
    `${by} đề nghị các liên minh dưới đây thành một. Việc này thay đổi ghế bỏ phiếu, nên cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
  button: "Xem và trả lời",
  silence:
    "Trước khi có người đồng ý, không có gì thay đổi. Nếu không ai trả lời đến hết hạn, đề nghị tự hết hiệu lực.",
  refused: "Không được đồng ý: sáp nhập liên minh",
  tell: (by: string) =>
    `${by} không đồng ý với đề nghị dưới đây của ông/bà. Các liên minh vẫn như cũ; không có gì thay đổi.`,
  undo: {
    subject: (until: string, name: string) =>
      `Cần ý kiến, hạn ${until}: hủy việc sáp nhập thành ${name}`,
    ask: (by: string) =>
      `${by} đề nghị hủy việc sáp nhập dưới đây, đã được đồng ý trước đó. Việc này thay đổi ghế bỏ phiếu, nên cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
    silence: "Nếu không ai đồng ý trước hạn, các liên minh vẫn sáp nhập vào ngày đã ghi.",
    refused: "Không được đồng ý: hủy việc sáp nhập liên minh",
    tell: (by: string) =>
      `${by} không đồng ý với đề nghị dưới đây của ông/bà. Các liên minh vẫn sáp nhập vào ngày đã ghi.`,
  },
  merger: "Sáp nhập",
  reason: "Lý do",
  by: "Người đề nghị",
  until: "Hạn trả lời",
};

type Facts = { readonly proposal: SeatProposal };

/** Asks somebody whether alliances may become one. */
export const mergerProposed = ({ proposal }: Facts, to: Person, url: string): Mail => {
  const until = shortDate(proposal.expires.slice(0, 10));
  const { subject, ask, silence } = wordsOf(proposal);
  const about = subject(until, proposal.merges?.heir.name ?? "");
  return roleMail("seat-proposed", `seat-proposed-${proposal.id}`, to, about, [
    { kind: "paragraph", text: ask(proposal.by.name) },
    rowsOf(proposal),
    { kind: "button", label: words.button, url },
    { kind: "paragraph", text: silence },
  ]);
};

/** Tells whoever proposed a merger that somebody said no. */
export const mergerRefused = ({ proposal }: Facts, to: Person, by: string): Mail => {
  const { refused, tell } = wordsOf(proposal);
  return roleMail("seat-refused", `seat-refused-${proposal.id}`, to, refused, [
    { kind: "paragraph", text: tell(by) },
    rowsOf(proposal),
  ]);
};

const wordsOf = ({ merges }: SeatProposal) => (merges?.undone ? words.undo : words);

const rowsOf = ({ merges, reason, by, expires }: SeatProposal): Block => ({
  kind: "facts",
  rows: [
    { label: words.merger, value: merges ? mergerLine(merges) : "" },
    { label: words.reason, value: reason },
    { label: words.by, value: by.name },
    { label: words.until, value: dateAndTime(expires, "vi") },
  ],
});
