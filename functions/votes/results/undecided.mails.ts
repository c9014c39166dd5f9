import {
  buildNominationMail,
  nominationFactsBlock,
  type NominationMailContext,
  nominationPageButton,
  withoutDueDate,
  buildDossierRow,
} from "#functions/nominations/dossier/nomination.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { holdForDigest } from "#functions/platform/mails/notice.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";

/** Builds the email that tells a nominator that a session ended without a result. */
export function undecidedMail(context: NominationMailContext, sessionId: string): Mail {
  const mail = buildNominationMail(
    context,
    "escalated",
    sessionId,
    `Phiên bỏ phiếu chưa có kết quả: ${context.nomination.nominee.name}`,
    [
      paragraph(
        "Phiên bỏ phiếu đã kết thúc mà chưa quyết định gì về hồ sơ dưới đây. Người tổ chức được đề nghị mở phiên mới. Ông/bà không cần làm gì thêm.",
      ),
      nominationFactsBlock(withoutDueDate(context)),
      nominationPageButton(context, "Xem hồ sơ"),
    ],
  );
  return holdForDigest(
    mail,
    buildDossierRow(context.nomination, "Phiên bỏ phiếu chưa có kết quả. Hồ sơ chờ phiên mới."),
  );
}
