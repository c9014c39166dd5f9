import { buildRoleMail } from "#functions/auth/role-email.mails.ts";
import type { MailBlock } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { formatMerger } from "#schemas/rules/registry/merger.rules.ts";
import { formatDateTime, formatShortDate } from "#schemas/values/dates.ts";

/** Emails are sent in Vietnamese, because most recipients have not chosen a language. */
const messages = {
  subject: (until: string, name: string) => `Cần ý kiến, hạn ${until}: sáp nhập thành ${name}`,
  proposedIntro: (by: string) =>
    `${by} đề nghị các liên minh dưới đây thành một. Việc này thay đổi quyền bỏ phiếu, nên cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
  button: "Xem và trả lời",
  ifUnanswered:
    "Trước khi có người đồng ý, không có gì thay đổi. Nếu không ai trả lời đến hết hạn, đề nghị tự hết hiệu lực.",
  refused: "Không được đồng ý: sáp nhập liên minh",
  refusedIntro: (by: string) =>
    `${by} không đồng ý với đề nghị dưới đây của ông/bà. Các liên minh vẫn như cũ; không có gì thay đổi.`,
  undo: {
    subject: (until: string, name: string) => `Cần ý kiến, hạn ${until}: hủy việc sáp nhập thành ${name}`,
    proposedIntro: (by: string) =>
      `${by} đề nghị hủy việc sáp nhập dưới đây, đã được đồng ý trước đó. Việc này thay đổi quyền bỏ phiếu, nên cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
    ifUnanswered: "Nếu không ai đồng ý trước hạn, các liên minh vẫn sáp nhập vào ngày đã ghi.",
    refused: "Không được đồng ý: hủy việc sáp nhập liên minh",
    refusedIntro: (by: string) =>
      `${by} không đồng ý với đề nghị dưới đây của ông/bà. Các liên minh vẫn sáp nhập vào ngày đã ghi.`,
  },
  merger: "Sáp nhập",
  reason: "Lý do",
  by: "Người đề nghị",
  until: "Hạn trả lời",
};

type MailContext = { readonly proposal: Proposal };

/** Builds the email that asks a second approver to approve a merger of alliances, or its cancellation. */
export function mergerProposedMail({ proposal }: MailContext, to: Person, url: string): Mail {
  const until = formatShortDate(proposal.expires.slice(0, 10));
  const { subject, proposedIntro, ifUnanswered } = messagesFor(proposal);
  const subjectLine = subject(until, proposal.merges?.heir.name ?? "");
  return buildRoleMail("seat-proposed", `seat-proposed-${proposal.id}`, to, subjectLine, [
    { kind: "paragraph", text: proposedIntro(proposal.by.name) },
    factsBlock(proposal),
    { kind: "button", label: messages.button, url },
    { kind: "paragraph", text: ifUnanswered },
  ]);
}

/** Builds the email that tells the proposer that a merger, or its cancellation, was refused. */
export function mergerRefusedMail({ proposal }: MailContext, to: Person, by: string): Mail {
  const { refused, refusedIntro } = messagesFor(proposal);
  return buildRoleMail("seat-refused", `seat-refused-${proposal.id}`, to, refused, [
    { kind: "paragraph", text: refusedIntro(by) },
    factsBlock(proposal),
  ]);
}

const messagesFor = ({ merges }: Proposal) => (merges?.undone ? messages.undo : messages);

const factsBlock = ({ merges, reason, by, expires }: Proposal): MailBlock => ({
  kind: "facts",
  rows: [
    { label: messages.merger, value: merges ? formatMerger(merges) : "" },
    { label: messages.reason, value: reason },
    { label: messages.by, value: by.name },
    { label: messages.until, value: formatDateTime(expires, "vi") },
  ],
});
