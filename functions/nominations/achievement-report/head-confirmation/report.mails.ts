import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { GeneratedSlot } from "#schemas/catalogue/documents/slots.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import {
  awardName,
  nominationFactsBlock,
  buildNominationMail,
  type NominationMailContext,
  nominationPageButton,
} from "../../dossier/nomination.mails.ts";
import { nameDocuments } from "../../letters/report.messages.ts";

type HeadRequest = {
  readonly by: string;
  readonly unit: string;
  readonly occasion: string;
  /** When this head confirmed an earlier version. */
  readonly confirmedAt: Instant | undefined;
  readonly toConfirm: readonly GeneratedSlot[];
};

/**
 * Builds the email that asks a unit's head to confirm its report and letter. `occasion` distinguishes repeated
 * requests. After an edit, it says that the earlier confirmation has lapsed.
 */
export function reportAskedMail(
  facts: NominationMailContext,
  { by, unit, occasion, confirmedAt, toConfirm }: HeadRequest,
): Mail {
  const documents = nameDocuments(toConfirm, "vi");
  return buildNominationMail(
    facts,
    "report-asked",
    occasion,
    `${confirmedAt === undefined ? "Xin xác nhận" : "Nội dung đã sửa, xin xác nhận lại"} ${nameDocuments(toConfirm.slice(0, 1), "vi")} của ${unit}: ${awardName(facts.nomination)}`,
    [
      paragraph(
        confirmedAt !== undefined
          ? `Ông/bà đã xác nhận ${documents} của ${unit} lúc ${formatDateTime(confirmedAt, "vi")}. Sau đó nội dung được sửa, nên lần xác nhận ấy không còn hiệu lực. ${by} xin ông/bà đọc bản mới, rồi xác nhận lại nếu nội dung đúng.`
          : `${by} đã soạn ${documents} đề nghị khen thưởng của ${unit}, và cho biết ông/bà là người đứng đầu. Xin mở đường dẫn, đọc, rồi xác nhận nếu nội dung đúng. Xác nhận của ông/bà được ghi nhận qua liên kết; làm trên điện thoại được, không cần tài khoản.`,
      ),
      nominationFactsBlock(facts),
      {
        kind: "button",
        label: "Đọc và xác nhận",
        url: `${facts.publicUrl}${routes.reportLink(linkTokenPlaceholder)}`,
      },
      paragraph(
        "Khi ông/bà chưa xác nhận, giấy tờ chưa vào hồ sơ. Nếu ông/bà không phải là người đứng đầu đơn vị, xin bỏ qua thư này.",
      ),
    ],
  );
}

/** Builds the email that notifies the officers that the confirmed report and letter are in the dossier. */
export const reportConfirmedMail = (
  facts: NominationMailContext,
  { by, occasion }: { readonly by: string; readonly occasion: string },
): Mail =>
  buildNominationMail(facts, "report-confirmed", occasion, `Đã xác nhận giấy tờ: ${facts.nomination.nominee.name}`, [
    paragraph(
      `${by} đã xác nhận. Giấy tờ do hệ thống soạn đã có trong hồ sơ; ông/bà làm tiếp các mục còn lại rồi nộp.`,
    ),
    nominationFactsBlock(facts),
    nominationPageButton(facts, "Mở hồ sơ để làm tiếp"),
  ]);

export function reportReturnedMail(
  facts: NominationMailContext,
  { by, reason, occasion }: Readonly<Record<"by" | "occasion" | "reason", string>>,
): Mail {
  return buildNominationMail(
    facts,
    "facts-answered",
    `report-${occasion}`,
    `Cần sửa giấy tờ: ${facts.nomination.nominee.name}`,
    [
      paragraph(`${by} chưa xác nhận giấy tờ do hệ thống soạn, với lý do: “${reason}”`),
      paragraph("Xin sửa rồi gửi xác nhận lại. Khi chưa được xác nhận, hồ sơ chưa nộp được."),
      nominationFactsBlock(facts),
      nominationPageButton(facts, "Mở hồ sơ để sửa"),
    ],
  );
}
