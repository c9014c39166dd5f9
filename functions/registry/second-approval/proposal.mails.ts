import { buildRoleMail, messages } from "#functions/auth/role-email.mails.ts";
import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { changeKind } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { formatDateTime, toLocalDate } from "#schemas/values/dates.ts";
import { registryMessages } from "../registry.messages.ts";
import { remainingAbsence, standInRow } from "../seats/stand-in/stand-in.rules.ts";
import { approvalMessages } from "./agree.messages.ts";

const titleOf = (proposal: Proposal): string => approvalMessages.vi[changeKind(proposal)].title;

function absenceRows({ answer, standsIn }: Pick<Proposal, "answer" | "standsIn">) {
  if (!standsIn) return [];
  const absence = answer?.given === "agreed" ? remainingAbsence(standsIn, toLocalDate(answer.at)) : standsIn;
  return [standInRow(absence, "vi")];
}

const factsOf = ({ answer, at, reason, refuses, renewal, seat, standsIn, to }: Proposal): MailBlock => ({
  kind: "facts",
  rows: [
    ...(refuses ? [{ label: approvalMessages.vi.refusal.dossier, value: refuses.dossier }] : []),
    ...((renewal ?? standsIn) ? [{ label: registryMessages.vi.roleNames[seat.role], value: to.name }] : []),
    ...absenceRows({ answer, standsIn }),
    { label: messages.reason, value: reason },
    { label: "Đề nghị lúc", value: formatDateTime(at, "vi") },
  ],
});

const buttonTo = ({ id }: Proposal, publicUrl: string): MailBlock => ({
  kind: "button",
  label: "Xem đề nghị",
  url: `${publicUrl}${routes.registryProposal(id)}`,
});

export const proposalSentMail = (proposal: Proposal, to: Person, publicUrl: string): Mail =>
  buildRoleMail("proposal-news", `proposal-sent-${proposal.id}`, to, `Đã gửi đề nghị: ${titleOf(proposal)}`, [
    paragraph("Đề nghị dưới đây của ông/bà đang chờ người thứ hai. Khi chưa ai trả lời, ông/bà rút lại được."),
    factsOf(proposal),
    buttonTo(proposal, publicUrl),
  ]);

/** Tells the proposer of a lapse. `asked` names the approvers of a proposal that is renewed. */
export function proposalLapsedMail(proposal: Proposal, to: Person, publicUrl: string, asked?: string[]): Mail {
  const [id, subject, outcome] = asked
    ? [
        "renewed",
        "Đề nghị chưa ai trả lời, đã gửi lại",
        `Đề nghị đã được gửi lại, hạn ${formatDateTime(proposal.expires, "vi")}, đến: ${asked.join(", ")}. Nếu không cần nữa, ông/bà có thể rút đề nghị.`,
      ]
    : ["lapsed", "Đề nghị đã hết hạn", "Đề nghị này không được thực hiện. Nếu vẫn cần, xin gửi đề nghị mới."];
  return buildRoleMail("proposal-news", `proposal-${id}-${proposal.id}`, to, `${subject}: ${titleOf(proposal)}`, [
    paragraph(`Đề nghị dưới đây của ông/bà không được trả lời trước hạn. ${outcome}`),
    factsOf(proposal),
    buttonTo(proposal, publicUrl),
  ]);
}

type Answer = NonNullable<Proposal["answer"]>;

/** Any one of those who were asked could answer, so all of them learn who did. */
export function proposalResultMail(proposal: Proposal, answer: Answer, to: Person): Mail {
  const verdict = { agreed: "đã đồng ý", refused: "không đồng ý", withdrawn: "đã rút" }[answer.given];
  return buildRoleMail("proposal-news", `proposal-result-${proposal.id}`, to, `Kết quả: ${titleOf(proposal)}`, [
    paragraph(`${answer.by.name} ${verdict} đề nghị dưới đây của ${proposal.by.name}. Không ai cần trả lời nữa.`),
    factsOf(proposal),
    paragraph("Nếu thấy việc này bất thường, xin gọi ngay số điện thoại ở cuối thư."),
  ]);
}

/** It has the id of the general email, so that nobody gets both. */
export const proposalAgreedMail = (proposal: Proposal, answer: Answer, proposer: Person): Mail =>
  buildRoleMail("proposal-news", `proposal-result-${proposal.id}`, proposer, `Đã được đồng ý: ${titleOf(proposal)}`, [
    paragraph(`${answer.by.name} đã đồng ý đề nghị dưới đây của ông/bà.`),
    factsOf(proposal),
  ]);

export const markRenewed = (mail: Mail): Mail => ({
  ...mail,
  id: `renewed-${mail.id}`.slice(0, 120),
  subject: `Chưa ai trả lời – ${mail.subject}`.slice(0, 200),
});
