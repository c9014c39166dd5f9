import { buildRoleMail, messages as roleMessages } from "#functions/auth/role-email.mails.ts";
import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { dayBefore, formatDateTime, formatLongDate, formatShortDate } from "#schemas/values/dates.ts";
import { registryMessages } from "../../registry.messages.ts";
import type { ProposalMailContext } from "../seat-changes.mails.ts";
import { describeAbsence } from "../stand-in/stand-in.rules.ts";

/** Emails are sent in Vietnamese, because most recipients have not chosen a language. */
const messages = {
  role: "Vai trò",
  organisation: "Đơn vị",
  person: "Người thôi giữ vai trò",
  until: "Ngày cuối cùng",
  reason: "Lý do",
  by: "Người đề nghị",
  answerBy: "Hạn trả lời",
  proposed: {
    subject: (until: string, name: string) => `Cần ý kiến, hạn ${until}: ${name} thôi giữ vai trò`,
    intro: (by: string) =>
      `${by} đề nghị ghi rằng người dưới đây thôi giữ vai trò, và chưa có ai thay. Đây là vai trò quyết định hoặc có quyền bỏ phiếu, nên cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
    button: "Xem và trả lời",
  },
  refused: {
    subject: (name: string) => `Không được đồng ý: ${name} thôi giữ vai trò`,
    intro: (by: string) => `${by} không đồng ý với đề nghị dưới đây của ông/bà. Người đó vẫn giữ vai trò này.`,
  },
  ended: {
    subject: (role: string) => `Ông/bà thôi giữ vai trò ${role}`,
    intro:
      "Sau ngày ghi dưới đây, ông/bà không giữ vai trò này nữa; các đường dẫn đã gửi cho ông/bà về việc đó không còn dùng được. Những gì ông/bà đã làm vẫn giữ nguyên.",
    unbegun: (dates: string) => `Việc ông/bà làm thay (${dates}) đã được hủy trước khi bắt đầu.`,
    ifUnexpected: "Nếu ông/bà không biết việc này hoặc không đồng ý, xin gọi ngay số điện thoại ở cuối thư.",
  },
};

/**
 * Builds the email that asks a second approver to approve ending a decision-making or voting seat without a successor.
 */
export function seatEndingProposedMail(facts: ProposalMailContext, to: Person, url: string): Mail {
  const { id, by, expires, renewal } = facts.proposal;
  const { subject, intro, button } = messages.proposed;
  const subjectLine = subject(formatShortDate(expires.slice(0, 10)), facts.proposal.to.name);
  return buildRoleMail("seat-proposed", `seat-proposed-${id}`, to, subjectLine, [
    paragraph(intro(by.name)),
    factsBlock(facts),
    { kind: "button", label: button, url },
    paragraph(roleMessages.proposed.ifUnanswered(renewal === "allowed")),
  ]);
}

/** Builds the email that tells the proposer that ending a seat was refused. */
export function seatEndingRefusedMail(facts: ProposalMailContext, to: Person, by: string): Mail {
  const { id, to: leaving } = facts.proposal;
  const { subject, intro } = messages.refused;
  return buildRoleMail("seat-refused", `seat-refused-${id}`, to, subject(leaving.name), [
    paragraph(intro(by)),
    factsBlock(facts),
  ]);
}

/** Builds the email that tells a holder their last day in a role, or that a stand-in's term will not begin. */
export function seatEndedMail(term: PersonRole, organisation: string, to: Person, until: LocalDate): Mail {
  const { subject, intro, unbegun, ifUnexpected } = messages.ended;
  const role = registryMessages.vi.roleNames[term.role];
  // She may keep another term in the same seat.
  const isUnbegun = term.isStandIn === true && until < dayBefore(term.from);
  const id = `seat-ended-${until}-${isUnbegun ? `${term.from}-` : ""}${term.role}-${term.organisationId}`;
  return buildRoleMail("seat-changed", id, to, subject(role), [
    paragraph(isUnbegun ? unbegun(describeAbsence(term, "vi")) : intro),
    {
      kind: "facts",
      rows: [
        { label: messages.role, value: role },
        { label: messages.organisation, value: organisation },
        ...(isUnbegun ? [] : [{ label: messages.until, value: formatLongDate(until, "vi") }]),
      ],
    },
    paragraph(ifUnexpected),
  ]);
}

const factsBlock = ({ proposal, organisation }: ProposalMailContext): MailBlock => ({
  kind: "facts",
  rows: [
    { label: messages.role, value: registryMessages.vi.roleNames[proposal.seat.role] },
    { label: messages.organisation, value: organisation },
    { label: messages.person, value: proposal.to.name },
    { label: messages.until, value: formatLongDate(proposal.ends ?? "", "vi") },
    { label: messages.reason, value: proposal.reason },
    { label: messages.by, value: proposal.by.name },
    { label: messages.answerBy, value: formatDateTime(proposal.expires, "vi") },
  ],
});
