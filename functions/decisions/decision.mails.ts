import { awardOf } from "../../schemas/catalogue/awards.ts";
import type { Amendment, Decision } from "../../schemas/decision.ts";
import type { Mail, MailKind } from "../../schemas/mail.ts";
import type { Person, Season } from "../../schemas/registry.ts";
import { type Block, letter } from "../platform/mails/letter.ts";
import { dayOf, longDate, shortDate } from "../../schemas/values/dates.ts";
import { counted } from "../nominations/letter/grant.rules.ts";
import type { NominationMailFacts } from "../nominations/nomination.mails.ts";
import { decisionNumber, verifyPath, yearOf } from "../../schemas/rules/decision-number.rules.ts";
import { citedShort } from "../../schemas/rules/decision-citation.rules.ts";
import { nameOfDecision } from "./decision-names.rules.ts";
import type { NumberedDecision } from "../../schemas/rules/issued-award.rules.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  hello: (name: string) => `Kính gửi ông/bà ${name},`,
  award: "Hình thức khen thưởng",
  season: "Đợt xét",
  honoured: "Được khen thưởng",
  due: "Hạn ký",
  number: "Số",
  date: "Ngày ký",
  signer: "Người ký",
  asked: {
    subject: (due: string, award: string, count: string) =>
      `Cần ký, hạn ${due}: Quyết định tặng ${award} cho ${count}`,
    again: (due: string, award: string, count: string) =>
      `Nhắc: cần ký, hạn ${due}: Quyết định tặng ${award} cho ${count}`,
    amending: (due: string, name: string) => `Cần ký, hạn ${due}: ${name}`,
    amendingAgain: (due: string, name: string) => `Nhắc: cần ký, hạn ${due}: ${name}`,
    ask: "Ban Tổ chức cán bộ trình ông/bà ký quyết định dưới đây. Xin mở đường dẫn, đọc toàn văn dự thảo và danh sách, rồi ký.",
    late: "Quyết định dưới đây đang chờ chữ ký của ông/bà. Đường dẫn trong thư này thay cho đường dẫn trong thư trước.",
    button: "Xem dự thảo và ký",
    consequence:
      "Khi ông/bà ký, hệ thống cấp số và ngày, đóng dấu, ký số, lưu trữ quyết định và báo cho mọi người có liên quan.",
    silence:
      "Đường dẫn này chỉ dành riêng cho ông/bà; không cần tài khoản. Nếu chưa ký, không có gì được ban hành; quá hạn, hệ thống sẽ nhắc lại.",
  },
  decided: {
    subject: (number: string, award: string) => `Đã ban hành Quyết định số ${number}: ${award}`,
    tell: "Quyết định dưới đây đã được ký, cấp số, lưu trữ và công bố. Kết quả đã được ghi vào từng hồ sơ và báo cho cán bộ của các đơn vị. Ông/bà không cần làm gì thêm.",
    wrong:
      "Quyết định này được ký bằng tên ông/bà. Nếu ông/bà không ký, xin gọi ngay số điện thoại ở cuối thư.",
    button: "Xem quyết định",
  },
  /** A signed decision that was held, because somebody on its list was frozen. */
  held: {
    subject: (award: string) => `Quyết định chưa ban hành: ${award}`,
    tell: "Quyết định dưới đây đã được ký, nhưng trước khi cấp số thì trong danh sách có hồ sơ được tạm dừng xét. Quyết định không được ban hành, không có số nào được cấp, và dự thảo đã hủy.",
    next: "Xin lập lại quyết định cho các hồ sơ còn lại và trình Chủ tịch ký.",
    button: "Mở trang Quyết định",
  },
};

/** Words of the mails about a decision that amends or revokes another. */
const amending = {
  amended: "Quyết định được sửa",
  act: "Nội dung",
  concerned: "Đối tượng",
  reason: "Lý do",
  hello: (name: string) => `Kính gửi ông/bà ${name},`,
  subjects: {
    correct: (nominee: string) => `Đã đính chính quyết định khen thưởng: ${nominee}`,
    change: (nominee: string) => `Đã sửa đổi quyết định khen thưởng: ${nominee}`,
    revoke: (nominee: string) => `Đã thu hồi khen thưởng: ${nominee}`,
  },
  tell: {
    correct: (number: string) =>
      `Quyết định số ${number} đính chính nội dung ghi về đối tượng dưới đây. Khen thưởng vẫn còn hiệu lực; bản quyết định cũ được giữ nguyên và ghi rõ đã được đính chính. Ông/bà không cần làm gì thêm.`,
    change: (number: string) =>
      `Quyết định số ${number} sửa đổi, bổ sung nội dung về đối tượng dưới đây. Khen thưởng vẫn còn hiệu lực; bản quyết định cũ được giữ nguyên và ghi rõ đã được sửa đổi. Ông/bà không cần làm gì thêm.`,
    revoke: (number: string) =>
      `Quyết định số ${number} hủy bỏ khen thưởng của đối tượng dưới đây; bản quyết định cũ được giữ nguyên và ghi rõ điều này. Ban Tổ chức cán bộ sẽ liên hệ với đơn vị về việc thu hồi hiện vật và tiền thưởng. Nếu không đồng ý, đơn vị có quyền khiếu nại theo quy định của pháp luật.`,
  },
  old: "Quyết định khen thưởng",
  number: "Quyết định mới",
  nominee: "Đối tượng",
  award: "Hình thức khen thưởng",
  button: "Xem quyết định",
};

const { held } = words;

/** What every mail about a decision is made from. */
export type DecisionMailFacts = {
  readonly decision: Decision;
  readonly season: Pick<Season, "name">;
  readonly to: Person;
};

/** Asks for the signature. `occasion` tells one asking from the next; `again` makes it a reminder. */
export const signAsked = (
  facts: DecisionMailFacts,
  link: string,
  { occasion, again }: { readonly occasion: string; readonly again: boolean },
): Mail => {
  const { decision, to } = facts;
  const due = dayOf(decision.due ?? decision.openedAt);
  return mailOf(
    "sign-asked",
    `sign-asked-${decision.id}-${occasion}-${to.id}`.slice(0, 120),
    facts,
    askedSubject(decision, shortDate(due), again),
    [
      paragraph(again ? words.asked.late : words.asked.ask),
      factsOf(facts, [{ label: words.due, value: longDate(due, "vi") }]),
      { kind: "button", label: words.asked.button, url: link },
      paragraph(words.asked.consequence),
      paragraph(words.asked.silence),
    ],
  );
};

/** Tells the desk that a decision was published, and whoever signed it: somebody else may have used the link. */
export const published = (facts: DecisionMailFacts, publicUrl: string): Mail => {
  const { decision, to } = facts;
  const { number = 0, date = "", approval } = decision;
  const isSigner = approval?.personId === to.id;
  const mail = mailOf(
    "decided",
    `decided-${decision.id}-${to.id}`.slice(0, 120),
    facts,
    words.decided.subject(decisionNumber(number), awardName(decision)),
    [
      paragraph(words.decided.tell),
      factsOf(facts, [
        { label: words.number, value: decisionNumber(number) },
        { label: words.date, value: longDate(date, "vi") },
        ...(approval ? [{ label: words.signer, value: approval.name }] : []),
      ]),
      {
        kind: "button",
        label: words.decided.button,
        url: `${publicUrl}${verifyPath(number, yearOf(date))}`,
      },
      ...(isSigner ? [paragraph(words.decided.wrong)] : []),
    ],
  );
  return isSigner ? mail : { ...mail, mayWait: true };
};

/** Tells the desk that a signed decision was held, because somebody on its list was frozen. */
export const notIssued = (facts: DecisionMailFacts, publicUrl: string): Mail => {
  const { decision, to } = facts;
  return mailOf(
    "frozen",
    `not-issued-${decision.id}-${to.id}`.slice(0, 120),
    facts,
    held.subject(awardName(decision)),
    [
      paragraph(held.tell),
      factsOf(facts, []),
      paragraph(held.next),
      { kind: "button", label: held.button, url: `${publicUrl}/decisions` },
    ],
  );
};

/** Tells an officer that the decision on an award was corrected, changed, or the award taken back. */
export const awardAmended = (
  { nomination, to, publicUrl }: NominationMailFacts,
  { id, number, date }: NumberedDecision,
  amends: Amendment,
): Mail => {
  const { act, reason } = amends;
  const subject = amending.subjects[act](nomination.nominee.name);
  return {
    id: `amended-${id}-${nomination.id}-${to.id}`.slice(0, 120),
    kind: "amended",
    to: { personId: to.id, name: to.name, email: to.email },
    subject: subject.slice(0, 200),
    ...letter([
      { kind: "paragraph", text: amending.hello(to.name) },
      { kind: "paragraph", text: amending.tell[act](citedShort({ number, date })) },
      {
        kind: "facts",
        rows: [
          { label: amending.nominee, value: nomination.nominee.name },
          { label: amending.award, value: awardOf(nomination.award).name.vi },
          { label: amending.old, value: citedShort(amends) },
          { label: amending.number, value: decisionNumber(number) },
          { label: amending.reason, value: reason },
        ],
      },
      {
        kind: "button",
        label: amending.button,
        url: `${publicUrl}${verifyPath(number, yearOf(date))}`,
      },
    ]),
    about: [nomination.id],
    mayWait: true,
  };
};

const askedSubject = (decision: Decision, due: string, again: boolean): string => {
  if (decision.amends) {
    const name = awardName(decision);
    return again ? words.asked.amendingAgain(due, name) : words.asked.amending(due, name);
  }
  const subject = again ? words.asked.again : words.asked.subject;
  return subject(due, awardName(decision), counted(decision.awardees));
};

/** What a decision is called in a mail. */
export const awardName = (decision: Decision): string => nameOfDecision(decision, "vi");

/** Plain words in a mail. */
export const paragraph = (text: string): Block => ({ kind: "paragraph", text });

/** Which decision a mail is about, and more facts. */
export const factsOf = (
  { decision, season }: DecisionMailFacts,
  more: readonly { readonly label: string; readonly value: string }[],
): Block => ({
  kind: "facts",
  rows: [
    { label: decision.amends ? amending.act : words.award, value: awardName(decision) },
    { label: words.season, value: season.name },
    {
      label: decision.amends ? amending.concerned : words.honoured,
      value: counted(decision.awardees),
    },
    ...(decision.amends ? [{ label: amending.reason, value: decision.amends.reason }] : []),
    ...more,
  ],
});

/** A mail about a decision, with its greeting. */
export const mailOf = (
  kind: MailKind,
  id: string,
  { decision, to }: DecisionMailFacts,
  subject: string,
  blocks: readonly Block[],
): Mail => ({
  id,
  kind,
  to: { personId: to.id, name: to.name, email: to.email },
  subject: subject.slice(0, 200),
  ...letter([paragraph(words.hello(to.name)), ...blocks]),
  about: [decision.id],
});
