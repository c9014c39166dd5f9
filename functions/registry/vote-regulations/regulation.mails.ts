import { buildRoleMail } from "#functions/auth/role-email.mails.ts";
import type { MailBlock } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { formatDateTime, formatShortDate } from "#schemas/values/dates.ts";
import { describeRegulationFields } from "./regulation.rules.ts";

/** Emails are sent in Vietnamese, because most recipients have not chosen a language. */
const messages = {
  subject: (until: string, number: string) => `Cần ý kiến, hạn ${until}: quy định ${number} về bỏ phiếu`,
  proposedIntro: (by: string) =>
    `${by} đề nghị áp dụng quy định mới dưới đây khi kiểm phiếu. Việc thay đổi quy tắc bỏ phiếu cần thêm một người đồng ý; ông/bà là một trong những người có quyền trả lời. Trang trả lời cho thấy kết quả nào của các phiên đã qua sẽ khác.`,
  button: "Xem và trả lời",
  ifUnanswered:
    "Trước khi có người đồng ý, không có gì thay đổi. Nếu không ai trả lời đến hết hạn, đề nghị tự hết hiệu lực.",
  by: "Người đề nghị",
  until: "Hạn trả lời",
  reason: "Lý do",
  refused: {
    subject: (number: string) => `Không được đồng ý: quy định ${number} về bỏ phiếu`,
    intro: (by: string) => `${by} không đồng ý với đề nghị dưới đây của ông/bà. Quy tắc bỏ phiếu vẫn như cũ.`,
  },
  agreed: {
    subject: (number: string) => `Đã được đồng ý: quy định ${number} về bỏ phiếu`,
    intro: (by: string) =>
      `${by} đã đồng ý với đề nghị dưới đây của ông/bà. Phiên mở từ ngày có hiệu lực trở đi theo quy định này; phiên đã gửi thư mời giữ quy tắc cũ. Trước ngày đó, ông/bà rút lại được trên trang “Thiết lập”, mục “Văn bản”.`,
  },
  withdrawn: {
    subject: (number: string) => `Đã rút: quy định ${number} về bỏ phiếu`,
    intro: (by: string) =>
      `${by} đã rút quy định dưới đây trước khi có hiệu lực. Các phiên tiếp tục theo quy tắc hiện nay. Nếu ông/bà thấy việc này không đúng, xin gọi số điện thoại ở cuối thư.`,
  },
};

type MailContext = { readonly proposal: Pick<Proposal, "by" | "expires" | "id" | "regulates"> };

const factsBlock = (
  regulates: Proposal["regulates"],
  extraRows: readonly (readonly [string, string])[] = [],
): MailBlock => ({
  kind: "facts",
  rows: [
    ...(regulates ? describeRegulationFields(regulates, "vi") : []),
    ...extraRows.map(([label, value]) => ({ label, value })),
  ],
});

/** Builds the email that asks a second approver to approve a new voting regulation. */
export function regulationProposedMail({ proposal }: MailContext, to: Person, url: string): Mail {
  const { id, by, expires, regulates } = proposal;
  const subject = messages.subject(formatShortDate(expires.slice(0, 10)), regulates?.number ?? "");
  const extraRows = [[messages.by, by.name] as const, [messages.until, formatDateTime(expires, "vi")] as const];
  return buildRoleMail("seat-proposed", `seat-proposed-${id}`, to, subject, [
    { kind: "paragraph", text: messages.proposedIntro(by.name) },
    factsBlock(regulates, extraRows),
    { kind: "button", label: messages.button, url },
    { kind: "paragraph", text: messages.ifUnanswered },
  ]);
}

/** Builds the email that tells the proposer that a voting regulation was refused. */
export const regulationRefusedMail = ({ proposal: { id, regulates } }: MailContext, to: Person, by: string) =>
  buildRoleMail("seat-refused", `seat-refused-${id}`, to, messages.refused.subject(regulates?.number ?? ""), [
    { kind: "paragraph", text: messages.refused.intro(by) },
    factsBlock(regulates),
  ]);

/** Builds the email that tells the proposer that a voting regulation was approved. */
export const regulationAgreedMail = ({ proposal: { id, regulates } }: MailContext, to: Person, by: string) =>
  buildRoleMail("seat-changed", `regulation-agreed-${id}`, to, messages.agreed.subject(regulates?.number ?? ""), [
    { kind: "paragraph", text: messages.agreed.intro(by) },
    factsBlock(regulates),
  ]);

/** Builds the email that tells a regulation's proposer or approver that it was withdrawn. */
export const regulationWithdrawnMail = (
  { proposal: { id, regulates } }: MailContext,
  reason: string,
  to: Person,
  by: string,
): Mail =>
  buildRoleMail("seat-changed", `regulation-withdrawn-${id}`, to, messages.withdrawn.subject(regulates?.number ?? ""), [
    { kind: "paragraph", text: messages.withdrawn.intro(by) },
    factsBlock(regulates, [[messages.reason, reason]]),
  ]);
