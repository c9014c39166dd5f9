import { deadlinePhrase } from "#functions/platform/mails/deadline-phrase.rules.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import {
  type DecisionMailFacts,
  buildDecisionMail,
  decisionMailLabel,
  decisionFactsBlock,
} from "../record/decision.mails.ts";

const messages = {
  approved: {
    subject: "Cần trình ký và tải lên bản đã ký",
    body: "Quyết định dưới đây đã được đồng ý ban hành. Xin lấy bản để ký, trình ký, đóng dấu, rồi tải lên bản đã ký.",
    button: "Lấy bản để ký",
  },
  returned: {
    subject: "Bản đã ký bị trả lại",
    body: "Bản đã ký của quyết định dưới đây chưa được xác nhận. Xin sửa số, ngày hoặc thay tệp, rồi gửi lại.",
    button: "Sửa và gửi lại",
  },
  filed: {
    subject: "Cần xác nhận bản đã ký",
    body: "Bản đã ký của quyết định dưới đây đã được tải lên. Xin ông/bà đăng nhập, so với nội dung đã được đồng ý, rồi xác nhận. Khi chưa xác nhận, quyết định chưa được công bố.",
    button: "Xem và xác nhận",
  },
};

/** Asks for the step that has just begun. */
export function signingStepMail(facts: DecisionMailFacts, publicUrl: string, now: Instant): Mail {
  const { decision, to } = facts;
  const { filing, returned } = decision.external ?? {};
  const { subject, body, button } = messages[findStep(decision)];
  const path = (filing ? routes.decisionConfirm : routes.decisionIssue)(decision.id);
  return buildDecisionMail(
    filing ? "copy-to-confirm" : "copy-asked",
    `copy-${decision.id}-${decision.version}-${to.id}`.slice(0, 120),
    facts,
    `${subject}, ${deadlinePhrase(signatureDue(decision), now)}: ${decisionMailLabel(decision)}`,
    [
      paragraph(body),
      decisionFactsBlock(facts, returned && !filing ? [{ label: "Lý do trả lại", value: returned.reason }] : []),
      { kind: "button", label: button, url: `${publicUrl}${path}` },
    ],
  );
}

function findStep({ external }: Decision): keyof typeof messages {
  if (external?.filing) return "filed";
  return external?.returned ? "returned" : "approved";
}
