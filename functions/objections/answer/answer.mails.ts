import { awardName } from "#functions/nominations/dossier/nomination.mails.ts";
import { objectionMessages } from "#functions/nominations/dossier/objections.messages.ts";
import { describeWhoKnowsObjector } from "#functions/nominations/dossier/objections.rules.ts";
import { paragraph, renderMailBody } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { type Objection, objectionAnswerMailId, type ObjectionFinding } from "#schemas/nominations/objection.ts";
import { routes } from "#schemas/routes/routes.ts";

/**
 * Builds the email that answers an objector. It is not linked to the nomination, because readers of a nomination can
 * see the recipients of its emails.
 */
export const objectionAnswerMail = (
  nomination: Nomination,
  { number, name, email, text }: Objection,
  response: Readonly<Record<"answer" | "from" | "publicUrl", string>> & {
    readonly finding: ObjectionFinding;
  },
): Mail => ({
  id: objectionAnswerMailId({ nominationId: nomination.id, number }),
  kind: "objection-answered",
  about: [],
  // The board lists the recipients of failed emails to the whole desk.
  to: { personId: "objector", name: "Người gửi ý kiến", email },
  subject: `Trả lời ý kiến về ${nomination.nominee.name}`.slice(0, 200),
  ...renderMailBody([
    paragraph(`Kính gửi ông/bà ${name},`),
    paragraph(`Ông/bà đã gửi ý kiến về việc đề nghị tặng ${awardName(nomination)} cho ${nomination.nominee.name}:`),
    { kind: "list", items: [text] },
    paragraph(`${response.from} trả lời:`),
    {
      kind: "list",
      items: [`${objectionMessages.vi.findings[response.finding]}. ${response.answer}`],
    },
    {
      kind: "button",
      label: "Xem danh sách đang lấy ý kiến",
      url: `${response.publicUrl}${routes.nominees()}`,
    },
    paragraph(`${describeWhoKnowsObjector(nomination, "vi")} Ông/bà không cần làm gì thêm.`),
  ]),
});
