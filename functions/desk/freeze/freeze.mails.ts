import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import type { Block } from "../../platform/mails/letter.ts";
import {
  dueDay,
  factsOf,
  mailOf,
  paragraph,
  withoutDue,
  type NominationMailFacts,
} from "../../nominations/nomination.mails.ts";

type Asking = Pick<StageRecord, "stage" | "kind">;

const pageOf = ({ nomination, publicUrl }: NominationMailFacts) =>
  `${publicUrl}/nominations/${nomination.id}`;
const button = (facts: NominationMailFacts, label: string): Block => ({
  kind: "button",
  label,
  url: pageOf(facts),
});

/** Tells the officers that their nomination rests: what happened, what is kept, what comes next. */
export const frozenToOwner = (
  facts: NominationMailFacts,
  { stage }: Asking,
  occasion: string,
): Mail =>
  mailOf(facts, "frozen", occasion, words.frozen.subject(facts.nomination.nominee.name), [
    ...words.frozen.owner.map(paragraph),
    ...(facts.nomination.state === "returned" ? [paragraph(words.frozen.ownerReturned)] : []),
    factsOf(withoutDue(facts), stage),
    button(facts, words.frozen.button),
  ]);

/** Tells whoever holds a nomination that it rests, and what may be done with it meanwhile. */
export const frozenToHolder = (
  facts: NominationMailFacts,
  { stage, kind }: Asking,
  occasion: string,
): Mail =>
  mailOf(facts, "frozen", occasion, words.frozen.subject(facts.nomination.nominee.name), [
    paragraph(words.frozen.holder),
    ...holding(words.frozen.holding, kind),
    factsOf(withoutDue(facts), stage),
  ]);

/** Tells the officers that their nomination goes on, and whether that is with them. */
export const unfrozenToOwner = (
  facts: NominationMailFacts,
  { stage }: Asking,
  occasion: string,
): Mail => {
  const { nomination } = facts;
  const due = dueDay(nomination);
  return mailOf(facts, "unfrozen", occasion, words.unfrozen.subject(nomination.nominee.name), [
    paragraph(
      nomination.state === "returned"
        ? words.unfrozen.ownerReturned(due)
        : words.unfrozen.owner(stageOf(stage).title.vi),
    ),
    factsOf(facts),
    button(facts, words.unfrozen.button),
  ]);
};

/** Tells whoever holds a nomination that it goes on, and until when. */
export const unfrozenToHolder = (
  facts: NominationMailFacts,
  { stage, kind }: Asking,
  occasion: string,
): Mail =>
  mailOf(facts, "unfrozen", occasion, words.unfrozen.subject(facts.nomination.nominee.name), [
    paragraph(words.unfrozen.holder(dueDay(facts.nomination))),
    ...holding(words.unfrozen.holding, kind),
    factsOf(facts, stage),
  ]);

/** Tells the desk that a draft which waits for its signature names somebody whose nomination rests. */
export const frozenInDraft = (
  facts: NominationMailFacts,
  decisionId: string,
  occasion: string,
): Mail =>
  mailOf(
    facts,
    "frozen",
    `draft-${occasion}`,
    words.drafted.subject(facts.nomination.nominee.name),
    [
      paragraph(words.drafted.tell),
      factsOf(withoutDue(facts)),
      paragraph(words.drafted.next),
      {
        kind: "button",
        label: words.drafted.button,
        url: `${facts.publicUrl}/decisions/${decisionId}`,
      },
    ],
  );

/** A wait for the cooperative itself has mails of its own. */
const holding = (
  said: Readonly<Record<"review" | "vote" | "signature", string>>,
  kind: Asking["kind"],
): Block[] => (kind === "revision" ? [] : [paragraph(said[kind])]);

const words = {
  frozen: {
    subject: (nominee: string) => `Tạm dừng xét hồ sơ: ${nominee}`,
    owner: [
      "Hồ sơ dưới đây tạm dừng ở bước hiện tại, vì có một việc liên quan cần được làm rõ trước. Quy định yêu cầu như vậy với mọi đề nghị; đây không phải là kết luận về đơn vị hay cá nhân được đề nghị.",
      "Hồ sơ và mọi kết quả đã có vẫn giữ nguyên. Ông/bà không cần làm gì; khi hồ sơ được xét tiếp, hệ thống gửi thư báo.",
    ],
    ownerReturned: "Hồ sơ đang chờ bổ sung vẫn sửa và nộp lại được; hạn nộp không bị tính quá.",
    holder:
      "Ban Tổ chức cán bộ tạm dừng xét hồ sơ dưới đây, đang ở chỗ ông/bà. Hồ sơ không bị tính quá hạn và hệ thống không nhắc trong thời gian này.",
    holding: {
      review:
        "Trong thời gian đó ông/bà chưa chọn được “Đồng ý”, nhưng vẫn chọn được “Trả lại” hoặc “Không đồng ý” trong danh sách chờ ý kiến.",
      vote: "Hồ sơ không được đưa vào danh sách bỏ phiếu. Nếu đang có trong một phiên đang mở, việc bỏ phiếu kín vẫn tiếp tục và hồ sơ này được giữ lại cho phiên sau.",
      signature:
        "Dự thảo quyết định có tên đối tượng này chưa ký được; Ban Tổ chức cán bộ lập lại dự thảo.",
    },
    button: "Xem hồ sơ",
  },
  unfrozen: {
    subject: (nominee: string) => `Hồ sơ được xét tiếp: ${nominee}`,
    owner: (stage: string) =>
      `Hồ sơ dưới đây được xét tiếp ở bước “${stage}”. Ông/bà không cần làm gì; khi có kết quả hoặc cần bổ sung, hệ thống sẽ gửi thư.`,
    ownerReturned: (due: string) =>
      `Hồ sơ dưới đây được xét tiếp và đang chờ đơn vị của ông/bà bổ sung, hạn nộp lại ${due}.`,
    holder: (due: string) => `Hồ sơ dưới đây, đang ở chỗ ông/bà, được xét tiếp. Hạn mới: ${due}.`,
    holding: {
      review:
        "Hồ sơ có trong danh sách chờ ý kiến của ông/bà, mở bằng đường dẫn trong thư gần nhất.",
      vote: "Hồ sơ chờ được đưa vào một phiên bỏ phiếu.",
      signature: "Hồ sơ chờ được đưa vào một quyết định.",
    },
    button: "Xem hồ sơ",
  },
  drafted: {
    subject: (nominee: string) => `Cần lập lại dự thảo quyết định: ${nominee} đang tạm dừng xét`,
    tell: "Hồ sơ dưới đây vừa được tạm dừng xét và đang có tên trong một dự thảo chờ ký. Dự thảo này không ký được khi hồ sơ còn tạm dừng.",
    next: "Xin mở dự thảo, hủy, rồi lập lại cho các hồ sơ còn lại. Hồ sơ tạm dừng được lập quyết định riêng khi được xét tiếp.",
    button: "Mở dự thảo",
  },
};
