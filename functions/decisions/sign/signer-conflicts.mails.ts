import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { routes } from "#schemas/routes/routes.ts";
import {
  decisionMailLabel,
  type DecisionMailFacts,
  decisionFactsBlock,
  buildDecisionMail,
} from "../record/decision.mails.ts";

/** Emails are in Vietnamese, because most recipients have not chosen a language. */
const messages = {
  subject: (award: string) => `Cần người khác ký: ${award}`,
  body: (names: string) =>
    `Người đang giữ vai trò ký quyết định không ký được quyết định dưới đây, vì trong danh sách có chính mình, đơn vị của mình hoặc hồ sơ đã tự mình thẩm định: ${names}.`,
  next: "Xin đề nghị quản trị danh bạ giao vai trò ký cho một Phó Chủ tịch (ký thay) cho đến khi ký xong; người đó được gửi thư mời ký ngay. Khi chưa có người ký, không có gì được ban hành.",
  button: "Mở quyết định",
};

/** Builds the email that notifies the desk that every holder of the signing seat has a conflict of interest. */
export function noEligibleSignerMail(
  facts: DecisionMailFacts,
  publicUrl: string,
  names: readonly string[],
  occasion: string,
): Mail {
  const { decision, to } = facts;
  return buildDecisionMail(
    "sign-recused",
    `sign-recused-${decision.id}-${occasion}-${to.id}`.slice(0, 120),
    facts,
    messages.subject(decisionMailLabel(decision)),
    [
      paragraph(messages.body(abridgeNames(names, "vi"))),
      decisionFactsBlock(facts, []),
      paragraph(messages.next),
      {
        kind: "button",
        label: messages.button,
        url: `${publicUrl}${routes.decision(decision.id)}`,
      },
    ],
  );
}
