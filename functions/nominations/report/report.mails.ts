import { linkTokenPlaceholder, type Mail } from "../../../schemas/mail.ts";
import {
  awardName,
  nominationFactsBlock,
  buildNominationMail,
  type NominationMailContext,
  nominationPageButton,
  paragraph,
} from "../nomination.mails.ts";

/**
 * Builds the email that asks a unit's head to confirm its report and letter. `occasion`
 * distinguishes repeated requests.
 */
export const reportAskedMail = (
  facts: NominationMailContext,
  { by, unit, occasion }: { readonly by: string; readonly unit: string; readonly occasion: string },
): Mail =>
  buildNominationMail(
    facts,
    "report-asked",
    occasion,
    `Xin xác nhận báo cáo thành tích của ${unit}: ${awardName(facts.nomination)}`,
    [
      paragraph(
        `${by} đã soạn báo cáo thành tích và tờ trình đề nghị khen thưởng của ${unit}, và cho biết ông/bà là người đứng đầu. Xin mở đường dẫn, đọc, rồi xác nhận nếu nội dung đúng. Xác nhận của ông/bà được ghi nhận qua liên kết; làm trên điện thoại được, không cần tài khoản.`,
      ),
      nominationFactsBlock(facts),
      {
        kind: "button",
        label: "Đọc và xác nhận",
        url: `${facts.publicUrl}/report/${linkTokenPlaceholder}`,
      },
      paragraph(
        "Khi ông/bà chưa xác nhận, hai giấy tờ này chưa vào hồ sơ. Nếu ông/bà không phải là người đứng đầu đơn vị, xin bỏ qua thư này.",
      ),
    ],
  );

/**
 * Builds the email that notifies the officers that the confirmed report and letter are in the
 * dossier.
 */
export const reportConfirmedMail = (
  facts: NominationMailContext,
  { by, occasion }: { readonly by: string; readonly occasion: string },
): Mail =>
  buildNominationMail(
    facts,
    "report-confirmed",
    occasion,
    `Đã xác nhận báo cáo và tờ trình: ${facts.nomination.nominee.name}`,
    [
      paragraph(
        `${by} đã xác nhận báo cáo thành tích và tờ trình. Hai giấy tờ đã có trong hồ sơ; ông/bà làm tiếp các mục còn lại rồi nộp.`,
      ),
      nominationFactsBlock(facts),
      nominationPageButton(facts, "Mở hồ sơ để làm tiếp"),
    ],
  );
