import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { abridgeText } from "#functions/platform/mails/mail-length.rules.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatLongDate, formatShortDate } from "#schemas/values/dates.ts";
import { withProvince } from "#schemas/values/province-name.ts";
import {
  awardName,
  buildNominationMail,
  formatDueDate,
  hasRunningDeadline,
  nominationFactsBlock,
  type NominationMailContext,
  nominationPageButton,
  withoutDueDate,
} from "../dossier/nomination.mails.ts";
import type { QuestionAddressee } from "./questions.rules.ts";

/**
 * Marks an email as a reminder of an unanswered question. `again` becomes part of the email's id and is absent on the
 * first email.
 */
export type ReminderTag = { readonly again?: string };

const mailOccasion = ({ number, again }: { readonly number: number } & ReminderTag): string =>
  [number, again].filter((part) => part !== undefined).join("-");

/** Builds the email that asks an officer of the unit a question. `number` identifies the question. */
export const questionAskedMail = (
  facts: NominationMailContext,
  question: { readonly number: number; readonly text: string; readonly from: string } & ReminderTag,
  link: string,
): Mail =>
  buildNominationMail(
    facts,
    "question-asked",
    mailOccasion(question),
    `${question.again === undefined ? "Có" : "Nhắc: có"} câu hỏi về hồ sơ: ${facts.nomination.nominee.name}, ${awardName(facts.nomination)}`,
    [
      paragraph(`${question.from} đang thẩm định hồ sơ dưới đây và hỏi:`),
      { kind: "list", items: [question.text] },
      { kind: "button", label: "Trả lời", url: link },
      paragraph(
        `Viết vài câu là đủ; không cần tài khoản. Hồ sơ không bị trả lại, ông/bà không phải nộp lại gì. ${askForEarlyAnswer(facts)}`,
      ),
      nominationFactsBlock(withoutDueDate(facts)),
    ],
  );

function askForEarlyAnswer({ nomination }: NominationMailContext): string {
  return hasRunningDeadline(nomination)
    ? `Xin trả lời sớm: người thẩm định phải có ý kiến chậm nhất ${formatDueDate(nomination)}.`
    : "Xin trả lời sớm.";
}

/** Builds the email that sends the unit's or office's answer to the person who asked. */
export const questionAnsweredMail = (
  facts: NominationMailContext,
  exchange: {
    readonly whom: QuestionAddressee;
    readonly number: number;
    readonly question: string;
    readonly answer: string;
    readonly from: string;
    /** False for another province's reviewer, who has only the review's link. */
    readonly mayOpenPage: boolean;
  },
): Mail =>
  buildNominationMail(
    facts,
    "question-answered",
    exchange.whom === "office" ? `office-${exchange.number}` : String(exchange.number),
    `Đã trả lời câu hỏi: ${facts.nomination.nominee.name}, ${awardName(facts.nomination)}`,
    [
      paragraph(`Ông/bà đã hỏi: ${abridgeText(exchange.question, 80)}`),
      paragraph(`${exchange.from} trả lời:`),
      { kind: "list", items: [abridgeText(exchange.answer, 280)] },
      paragraph("Nếu chưa cho ý kiến về hồ sơ, xin dùng đường dẫn trong thư gần nhất mời ông/bà cho ý kiến."),
      nominationFactsBlock(facts),
      ...(exchange.mayOpenPage ? [nominationPageButton(facts, "Xem hồ sơ")] : []),
    ],
  );

/** Builds the email that asks an outside office for its opinion on a nominee. */
export function officeAskedMail(
  facts: NominationMailContext,
  question: {
    readonly number: number;
    readonly text: string;
    readonly from: string;
    readonly unit: string;
    readonly due: Instant;
  } & ReminderTag,
): Mail {
  const { nomination, season, publicUrl } = facts;
  const { nominee, province } = nomination;
  const day = toLocalDate(question.due);
  return buildNominationMail(
    facts,
    "office-asked",
    mailOccasion(question),
    `${question.again === undefined ? "Xin" : "Nhắc: xin"} ý kiến, hạn ${formatShortDate(day)}: ${nominee.name}, ${awardName(nomination)}`,
    [
      paragraph(
        question.again === undefined
          ? `${question.from} đang thẩm định đề nghị khen thưởng dưới đây và xin ý kiến của quý cơ quan:`
          : `${question.from} đã xin ý kiến của quý cơ quan về đề nghị khen thưởng dưới đây và chưa nhận được trả lời.`,
      ),
      { kind: "list", items: [question.text] },
      {
        kind: "facts",
        rows: [
          {
            label: "Được đề nghị khen thưởng",
            value: [nominee.name, nominee.position].filter(Boolean).join(", "),
          },
          { label: "Hình thức khen thưởng", value: awardName(nomination) },
          { label: "Đơn vị đề nghị", value: withProvince(question.unit, province) },
          { label: "Đợt xét", value: season.name },
          { label: "Hạn trả lời", value: formatLongDate(day, "vi") },
        ],
      },
      {
        kind: "button",
        label: "Trả lời",
        url: `${publicUrl}${routes.officeLink(linkTokenPlaceholder)}`,
      },
      paragraph(
        "Chọn một trong ba câu trả lời là đủ, làm trên điện thoại được, không cần tài khoản. Nếu quý cơ quan không trả lời, việc xét khen thưởng vẫn tiếp tục và hồ sơ ghi là chưa có ý kiến.",
      ),
    ],
  );
}
