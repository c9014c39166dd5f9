import { linkPlace, type Mail } from "../../../schemas/mail.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { dayOf, longDate, shortDate } from "../../../schemas/values/dates.ts";
import {
  awardName,
  dueDay,
  factsOf,
  mailOf,
  type NominationMailFacts,
  pageButton,
  paragraph,
  withoutDue,
} from "../nomination.mails.ts";
import type { Whom } from "./questions.rules.ts";

/** Names the reminder of a question that was not answered; the first mail has none. */
export type Again = { readonly again?: string };

const occasionOf = ({ number, again }: { readonly number: number } & Again): string =>
  [number, again].filter((part) => part !== undefined).join("-");

/** Asks an officer of the unit; `number` tells one question from the next. */
export const questionAsked = (
  facts: NominationMailFacts,
  asked: { readonly number: number; readonly text: string; readonly from: string } & Again,
  link: string,
): Mail =>
  mailOf(
    facts,
    "question-asked",
    occasionOf(asked),
    `${asked.again === undefined ? "Có" : "Nhắc: có"} câu hỏi về hồ sơ: ${facts.nomination.nominee.name}, ${awardName(facts.nomination)}`,
    [
      paragraph(`${asked.from} đang thẩm định hồ sơ dưới đây và hỏi:`),
      { kind: "list", items: [asked.text] },
      { kind: "button", label: "Trả lời", url: link },
      paragraph(
        `Viết vài câu là đủ; không cần tài khoản. Hồ sơ không bị trả lại, ông/bà không phải nộp lại gì. Xin trả lời sớm: người thẩm định phải có ý kiến chậm nhất ${dueDay(facts.nomination)}.`,
      ),
      factsOf(withoutDue(facts)),
    ],
  );

/** Tells whoever asked what the unit says. */
export const questionAnswered = (
  facts: NominationMailFacts,
  said: {
    readonly whom: Whom;
    readonly number: number;
    readonly question: string;
    readonly answer: string;
    readonly from: string;
  },
): Mail =>
  mailOf(
    facts,
    "question-answered",
    said.whom === "office" ? `office-${said.number}` : String(said.number),
    `Đã trả lời câu hỏi: ${facts.nomination.nominee.name}, ${awardName(facts.nomination)}`,
    [
      paragraph(`Ông/bà đã hỏi: ${said.question}`),
      paragraph(`${said.from} trả lời:`),
      { kind: "list", items: [said.answer] },
      paragraph("Đường dẫn để cho ý kiến trong thư trước vẫn dùng được."),
      factsOf(facts),
      pageButton(facts, "Xem hồ sơ"),
    ],
  );

/** Asks an office that has no account what it knows of a nominee. */
export const officeAsked = (
  facts: NominationMailFacts,
  asked: {
    readonly number: number;
    readonly text: string;
    readonly from: string;
    readonly unit: string;
    readonly due: Instant;
  } & Again,
): Mail => {
  const { nomination, season, publicUrl } = facts;
  const { nominee, province } = nomination;
  const day = dayOf(asked.due);
  return mailOf(
    facts,
    "office-asked",
    occasionOf(asked),
    `${asked.again === undefined ? "Xin" : "Nhắc: xin"} ý kiến trước ${shortDate(day)}: ${nominee.name}, ${awardName(nomination)}`,
    [
      paragraph(
        asked.again === undefined
          ? `${asked.from} đang thẩm định đề nghị khen thưởng dưới đây và xin ý kiến của quý cơ quan:`
          : `${asked.from} đã xin ý kiến của quý cơ quan về đề nghị khen thưởng dưới đây và chưa nhận được trả lời. Đường dẫn trong thư này thay cho đường dẫn trong thư trước.`,
      ),
      { kind: "list", items: [asked.text] },
      {
        kind: "facts",
        rows: [
          {
            label: "Được đề nghị khen thưởng",
            value: [nominee.name, nominee.position].filter(Boolean).join(", "),
          },
          { label: "Hình thức khen thưởng", value: awardName(nomination) },
          { label: "Đơn vị đề nghị", value: `${asked.unit}, ${province}` },
          { label: "Đợt xét", value: season.name },
          { label: "Hạn trả lời", value: longDate(day, "vi") },
        ],
      },
      { kind: "button", label: "Trả lời", url: `${publicUrl}/office/${linkPlace}` },
      paragraph(
        "Chọn một trong ba câu trả lời là đủ, làm trên điện thoại được, không cần tài khoản. Nếu quý cơ quan không trả lời, việc xét khen thưởng vẫn tiếp tục và hồ sơ ghi là chưa có ý kiến.",
      ),
    ],
  );
};
