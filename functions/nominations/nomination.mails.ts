import { awardOf } from "../../schemas/catalogue/awards.ts";
import { slots } from "../../schemas/catalogue/slots.ts";
import { stageOf, type StageName } from "../../schemas/catalogue/stages.ts";
import type { Mail, MailKind } from "../../schemas/mail.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { Person, Season } from "../../schemas/registry.ts";
import { letter, type Block } from "../platform/mails/letter.ts";
import { dayOf, longDate, shortDate } from "../../schemas/values/dates.ts";

/** What every mail about a nomination is made from. */
export type NominationMailFacts = {
  readonly nomination: Nomination;
  readonly season: Pick<Season, "name">;
  readonly to: Person;
  readonly publicUrl: string;
  /** An office is greeted by its name alone. */
  readonly isOffice?: boolean;
};

/**
 * A mail about a nomination; its kind, nomination, occasion and reader are its id. Mails go out in
 * Vietnamese: most readers have chosen no language.
 */
export const mailOf = (
  { nomination, to, isOffice = false }: NominationMailFacts,
  kind: MailKind,
  occasion: string,
  subject: string,
  blocks: readonly Block[],
): Mail => ({
  id: mailId(kind, nomination, occasion, to.id),
  kind,
  to: { personId: to.id, name: to.name, email: to.email },
  subject: subject.slice(0, 200),
  ...letter([paragraph(`Kính gửi ${isOffice ? "" : "ông/bà "}${to.name},`), ...blocks]),
  about: [nomination.id],
});

const mailId = (kind: MailKind, { id }: Pick<Nomination, "id">, occasion: string, person: string) =>
  `${kind}-${id}-${occasion}-${person}`.slice(0, 120);

/** Who, what and when, as the rows of a mail. */
export const factsOf = ({ nomination, season }: NominationMailFacts, stage?: StageName): Block => ({
  kind: "facts",
  rows: [
    { label: "Đối tượng đề nghị", value: nomination.nominee.name },
    { label: "Hình thức khen thưởng", value: awardName(nomination) },
    { label: "Đợt xét", value: season.name },
    ...(stage ? [{ label: "Bước hiện tại", value: stageOf(stage).title.vi }] : []),
    ...(nomination.due && nomination.state !== "closed"
      ? [{ label: "Hạn", value: dueDay(nomination) }]
      : []),
  ],
});

/** The same facts, where the day is somebody else's or said already. */
export const withoutDue = (facts: NominationMailFacts): NominationMailFacts => {
  const { due: _due, ...nomination } = facts.nomination;
  return { ...facts, nomination };
};

/** Plain words in a mail. */
export const paragraph = (text: string): Block => ({ kind: "paragraph", text });

/** The button that opens the page of a nomination. */
export const pageButton = (
  { nomination, publicUrl }: NominationMailFacts,
  label: string,
): Block => ({ kind: "button", label, url: `${publicUrl}/nominations/${nomination.id}` });

/** The name of the award that is asked for. */
export const awardName = ({ award }: Nomination): string => awardOf(award).name.vi;

/** The day by which a nomination needs an answer, as a sentence says it; empty without one. */
export const dueDay = ({ due }: Nomination): string =>
  due === undefined ? "" : longDate(dayOf(due), "vi");

/** The same, as a subject says it. */
const shortDueDay = ({ due }: Nomination): string =>
  due === undefined ? "" : shortDate(dayOf(due));

/** Tells the desk that nobody who holds a review's seat may judge this nomination. */
export const nobodyMayReview = (
  facts: NominationMailFacts,
  stage: StageName,
  names: readonly string[],
  occasion: string,
): Mail =>
  mailOf(
    facts,
    "review-recused",
    occasion,
    `Cần giao người thẩm định: ${facts.nomination.nominee.name}, ${awardName(facts.nomination)}`,
    [
      paragraph(
        `Người được giao thẩm định hồ sơ dưới đây (${names.join("; ")}) là người của đơn vị liên quan, đã lập hồ sơ hoặc đã cho ý kiến ở bước trước, nên không được thẩm định. Vai trò đó không còn ai khác. Xin chọn nơi khác thẩm định.`,
      ),
      factsOf(facts, stage),
      {
        kind: "button",
        label: "Giao nơi khác thẩm định",
        url: `${facts.publicUrl}/desk/nominations/${facts.nomination.id}/reassign`,
      },
      paragraph("Khi chưa giao, hồ sơ được giữ nguyên và chưa ai thẩm định."),
    ],
  );

/** Tells the desk that a review waits at a body where nobody holds the seat yet. */
export const nobodyReviews = (
  facts: NominationMailFacts,
  stage: StageName,
  body: string,
  occasion: string,
): Mail =>
  mailOf(
    facts,
    "review-recused",
    occasion,
    `Chưa có người thẩm định: ${facts.nomination.nominee.name}, ${awardName(facts.nomination)}`,
    [
      paragraph(
        `Hồ sơ dưới đây đang ở ${body}, nơi chưa có ai giữ vai trò thẩm định, nên chưa ai nhận được. Xin nhờ quản trị danh bạ ghi người vào vai trò đó: người ấy nhận được hồ sơ ngay. Hoặc chọn nơi khác thẩm định.`,
      ),
      factsOf(facts, stage),
      {
        kind: "button",
        label: "Giao nơi khác thẩm định",
        url: `${facts.publicUrl}/desk/nominations/${facts.nomination.id}/reassign`,
      },
    ],
  );

/** Tells the officer that the dossier arrived, and with whom it is now. */
export const submitted = (facts: NominationMailFacts, holder: string, version: number): Mail =>
  mailOf(facts, "submitted", String(version), `Đã nhận hồ sơ: ${facts.nomination.nominee.name}`, [
    paragraph(
      `Hồ sơ đã được nộp và chuyển tới ${holder}, nơi có ý kiến chậm nhất ${dueDay(facts.nomination)}. Ông/bà không cần làm gì thêm; khi có kết quả hoặc cần bổ sung, hệ thống sẽ gửi thư.`,
    ),
    factsOf(withoutDue(facts)),
    pageButton(facts, "Xem hồ sơ đang ở đâu"),
  ]);

/** Tells the officer what has to be completed. */
export const returned = (facts: NominationMailFacts, visit: number): Mail => {
  const { nomination } = facts;
  return mailOf(
    facts,
    "returned",
    String(visit),
    `Cần bổ sung hồ sơ, hạn ${shortDueDay(nomination)}: ${nomination.nominee.name}`,
    [
      paragraph(
        "Hồ sơ được trả lại để bổ sung. Mọi nội dung và tệp đã nộp vẫn được giữ nguyên; chỉ cần sửa những điểm sau:",
      ),
      {
        kind: "list",
        items: nomination.returnReasons.map(
          ({ slot, reason }) => `${slot ? slots[slot].vi : "Nội dung khai"}: ${reason}`,
        ),
      },
      factsOf(facts),
      pageButton(facts, "Mở hồ sơ để bổ sung"),
      paragraph("Thông báo trả hồ sơ (PDF, in được) có ở trang của hồ sơ."),
      paragraph(ifNotCompleted),
    ],
  );
};

const ifNotCompleted =
  "Nếu quá hạn mà chưa nộp lại, hệ thống sẽ nhắc. Nếu nhiều lần quá hạn, đề nghị sẽ được đóng; hồ sơ vẫn được lưu để dùng lại.";

/*
 * One mail for everybody on a list: whichever nomination comes first brings it, and its id is the same for the
 * others.
 */

/** Tells the officer that the dossiers of a list arrived, and with whom they are now. */
export const listSubmitted = (facts: NominationMailFacts, holder: string, listId: Id): Mail => ({
  ...mailOf(facts, "submitted", "", `Đã nhận danh sách đề nghị: ${awardName(facts.nomination)}`, [
    paragraph(
      `Hồ sơ của những người trong danh sách đã được nộp và chuyển tới ${holder}, nơi có ý kiến chậm nhất ${dueDay(facts.nomination)}. Ông/bà không cần làm gì thêm; khi hồ sơ của ai có kết quả hoặc cần bổ sung, hệ thống sẽ gửi thư.`,
    ),
    factsOfAll(facts),
    {
      kind: "button",
      label: "Xem hồ sơ của từng người",
      url: `${facts.publicUrl}/nominations/lists/${listId}`,
    },
  ]),
  id: `submitted-${listId}-${facts.to.id}`.slice(0, 120),
  about: [],
});

/** Tells the officer that people of a list were awarded: one mail for all in the same decision. */
export const listDecided = (facts: NominationMailFacts, listId: Id): Mail => {
  const { nomination, to, publicUrl } = facts;
  const { decisionId = "", decisionNumber = "" } = nomination;
  return {
    ...mailOf(facts, "decided", "", `Đã có quyết định khen thưởng: ${awardName(nomination)}`, [
      paragraph(
        `Quyết định số ${decisionNumber} đã được ký và ban hành cho những người trong danh sách của đơn vị. Xin chúc mừng! Quyết định có thể xem và tải về từ trang của từng người.`,
      ),
      {
        kind: "button",
        label: "Xem kết quả của từng người",
        url: `${publicUrl}/nominations/lists/${listId}`,
      },
    ]),
    id: `decided-${listId}-${decisionId}-${to.id}`.slice(0, 120),
    about: [],
    mayWait: true,
  };
};

const factsOfAll = ({ nomination, season }: NominationMailFacts): Block => ({
  kind: "facts",
  rows: [
    { label: "Hình thức khen thưởng", value: awardName(nomination) },
    { label: "Đợt xét", value: season.name },
  ],
});
