import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { buildSessionMail, sessionFactsBlock, type SessionMailRecipient } from "../session/session.mails.ts";
import { isOrganiser, newSessionBlocks } from "./results.mails.ts";

const messages = {
  subject: (title: string) => `Đã hủy phiên bỏ phiếu: ${title}`,
  intro: "Phiên bỏ phiếu này đã được hủy trước khi kiểm phiếu.",
  reason: "Lý do",
  secrecyNote:
    "Không phiếu nào được mở, và khóa mở phiếu đã được xóa, nên không ai biết được ai đã chọn gì. Các đề nghị trở lại danh sách chờ, để bỏ phiếu trong một phiên sau.",
  see: "Xem phiên",
  mandateEnded: "Việc ông/bà bỏ phiếu thay kết thúc cùng phiên này. Ông/bà không cần làm gì.",
};

export function buildSessionCancelledMail(
  session: Session,
  to: SessionMailRecipient,
  publicUrl: string,
  isActingOpener: boolean,
): Mail {
  const button = { kind: "button", label: messages.see, url: `${publicUrl}${routes.session(session.id)}` } as const;
  const isAsked = isOrganiser(session, to, isActingOpener);
  return buildCancelledMail(session, to, newSessionBlocks(session, isAsked, publicUrl, [button]));
}

/** It has no link, because a deputy may have no account. */
export const buildDeputyCancelledMail = (session: Session, to: SessionMailRecipient): Mail =>
  buildCancelledMail(session, to, [paragraph(messages.mandateEnded)]);

const buildCancelledMail = (session: Session, to: SessionMailRecipient, nextSteps: readonly MailBlock[]): Mail =>
  buildSessionMail(
    session,
    "session-cancelled",
    `session-cancelled-${session.id}-${to.personId}`,
    to,
    messages.subject(session.title),
    [
      paragraph(messages.intro),
      sessionFactsBlock(session, [{ label: messages.reason, value: session.cancelled?.reason ?? "" }]),
      paragraph(messages.secrecyNote),
      ...nextSteps,
    ],
  );
