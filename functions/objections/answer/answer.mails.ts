import type { Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Objection } from "../../../schemas/objection.ts";
import { letter } from "../../platform/mails/letter.ts";
import { awardName, paragraph } from "../../nominations/nomination.mails.ts";
import type { Finding } from "../../nominations/objections/objections.rules.ts";
import { objectionWords } from "../../nominations/objections/objections.messages.ts";

/**
 * Answers whoever objected. It is about no nomination: those who read one see whom its mails went to.
 */
export const objectionAnswered = (
  nomination: Nomination,
  { number, name, email, text }: Objection,
  said: Readonly<Record<"answer" | "from" | "publicUrl", string>> & { readonly finding: Finding },
): Mail => ({
  id: `objection-answered-${nomination.id}-${number}`,
  kind: "objection-answered",
  about: [],
  to: { personId: "objector", name, email },
  subject: `Trả lời ý kiến về ${nomination.nominee.name}`.slice(0, 200),
  ...letter([
    paragraph(`Kính gửi ông/bà ${name},`),
    paragraph(
      `Ông/bà đã gửi ý kiến về việc đề nghị tặng ${awardName(nomination)} cho ${nomination.nominee.name}:`,
    ),
    { kind: "list", items: [text] },
    paragraph(`${said.from} trả lời:`),
    {
      kind: "list",
      items: [`${objectionWords.vi.findings[said.finding]}. ${said.answer}`],
    },
    { kind: "button", label: "Xem danh sách đang lấy ý kiến", url: `${said.publicUrl}/nominees` },
    paragraph(
      "Không ai ngoài Ban Tổ chức cán bộ biết tên và địa chỉ thư của ông/bà. Ông/bà không cần làm gì thêm.",
    ),
  ]),
});
