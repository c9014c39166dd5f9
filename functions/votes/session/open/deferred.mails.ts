import {
  nominationFactsBlock,
  buildNominationMail,
  nominationPageButton,
  type NominationMailContext,
} from "#functions/nominations/dossier/nomination.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Session } from "#schemas/votes/session.ts";

const messages = {
  subject: (name: string) => `Để lại phiên bỏ phiếu sau: ${name}`,
  intro: (title: string) =>
    `Người mở phiên “${title}” chưa đưa đề nghị dưới đây vào danh sách bỏ phiếu. Hồ sơ vẫn được giữ nguyên và chờ phiên sau.`,
  reason: (reason: string) => `Lý do: ${reason}`,
  next: "Ông/bà không cần làm gì thêm. Biên bản của phiên cũng ghi lý do này. Nếu thấy không đúng, xin gọi số điện thoại ở cuối thư.",
  see: "Xem hồ sơ",
};

/**
 * Builds the email that tells a nomination's owner that it was deferred to a later session, and
 * why.
 */
export const buildDeferredMail = (
  facts: NominationMailContext,
  { id, title, keptBack }: Pick<Session, "id" | "title" | "keptBack">,
): Mail =>
  buildNominationMail(facts, "waiting-for-session", id, messages.subject(facts.nomination.nominee.name), [
    paragraph(messages.intro(title)),
    paragraph(messages.reason(keptBack?.reason ?? "")),
    nominationFactsBlock(facts),
    paragraph(messages.next),
    nominationPageButton(facts, messages.see),
  ]);
