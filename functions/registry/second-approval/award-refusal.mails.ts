import { buildRoleMail } from "#functions/auth/role-email.mails.ts";
import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { approvalMessages } from "./agree.messages.ts";

type MailContext = { readonly proposal: Proposal };

const { refusal: messages, reason: reasonLabel } = approvalMessages.vi;

const factsBlock = ({ refuses, reason }: Proposal): MailBlock => ({
  kind: "facts",
  rows: [
    { label: messages.dossier, value: refuses?.dossier ?? "" },
    { label: reasonLabel, value: reason },
  ],
});

export const awardRefusalProposedMail = ({ proposal }: MailContext, to: Person, url: string): Mail =>
  buildRoleMail("seat-proposed", `seat-proposed-${proposal.id}`, to, `Cần ý kiến: ${messages.title}`, [
    paragraph(messages.lead(proposal.by.name, formatDateTime(proposal.expires, "vi"))),
    factsBlock(proposal),
    { kind: "button", label: "Xem và trả lời", url },
  ]);

export const awardRefusalDeclinedMail = ({ proposal }: MailContext, to: Person, by: string): Mail =>
  buildRoleMail("seat-refused", `seat-refused-${proposal.id}`, to, `Không được đồng ý: ${messages.title}`, [
    paragraph(`${by} không đồng ý với đề nghị dưới đây của ông/bà. ${messages.states.refused.detail}`),
    factsBlock(proposal),
  ]);
