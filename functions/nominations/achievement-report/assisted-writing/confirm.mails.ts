import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { abridgeReasons } from "#functions/platform/mails/mail-length.rules.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import {
  awardName,
  nominationFactsBlock,
  buildNominationMail,
  type NominationMailContext,
  nominationPageButton,
} from "../../dossier/nomination.mails.ts";

/** Builds the email that asks an officer to confirm a dossier written on the cooperative's behalf. */
export const factsAskedMail = (
  facts: NominationMailContext,
  { writer, link }: { readonly writer: string; readonly link: string },
): Mail =>
  buildNominationMail(
    facts,
    "facts-asked",
    String(facts.nomination.version),
    `Xin xác nhận hồ sơ khen thưởng: ${facts.nomination.nominee.name}, ${awardName(facts.nomination)}`,
    [
      paragraph(
        `${writer} lập giúp hồ sơ khen thưởng dưới đây cho đơn vị của ông/bà. Xin mở đường dẫn, đọc bốn mục ngắn và chọn “Đúng” hoặc “Chưa đúng” ở từng mục. Làm trên điện thoại được, không cần tài khoản.`,
      ),
      nominationFactsBlock(facts),
      { kind: "button", label: "Đọc và trả lời", url: link },
      paragraph(
        "Khi ông/bà chưa xác nhận đủ, hồ sơ không được nộp cho ai. Nếu sau này có mục bị sửa, ông/bà được hỏi lại.",
      ),
    ],
  );

/** Builds the email that reports to a dossier's writer whether the cooperative confirmed or disputed it. */
export function factsAnsweredMail(
  facts: NominationMailContext,
  { by, wrong }: { readonly by: string; readonly wrong: readonly string[] },
): Mail {
  const { nomination } = facts;
  const allConfirmed = wrong.length === 0;
  return buildNominationMail(
    facts,
    "facts-answered",
    String(nomination.version),
    `${allConfirmed ? "Đã xác nhận hết" : "Có chỗ chưa đúng"}: ${nomination.nominee.name}, ${awardName(nomination)}`,
    [
      paragraph(
        allConfirmed
          ? `${by} đã trả lời, và mọi mục của hồ sơ mà ông/bà lập giúp đều đã được xác nhận. Khi hồ sơ đủ giấy tờ và còn hạn, ông/bà nộp được.`
          : `${by} đã đọc hồ sơ mà ông/bà lập giúp và báo chỗ chưa đúng:`,
      ),
      ...(allConfirmed ? [] : [{ kind: "list", items: abridgeReasons(wrong) } as const]),
      nominationFactsBlock(facts),
      nominationPageButton(facts, allConfirmed ? "Xem lại và nộp" : "Mở hồ sơ để sửa"),
      ...(allConfirmed ? [] : [paragraph("Sửa xong, xin gửi lại để đơn vị xác nhận mục đã sửa.")]),
    ],
  );
}
