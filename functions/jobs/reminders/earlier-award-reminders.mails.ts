import { deadlinePhrase } from "#functions/platform/mails/deadline-phrase.rules.ts";
import { buildMail } from "#functions/platform/mails/envelope.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { holdForDigest } from "#functions/platform/mails/notice.mails.ts";
import { nameWaitingWork } from "#functions/who-may-act/earlier-awards/earlier-award-work.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";

const messages = {
  reminder: {
    subject: "Nhắc: cần xác nhận khen thưởng trước đây",
    body: (proof: string) => `Khai báo này vẫn chờ ông/bà đối chiếu với ${proof}.`,
  },
  "take-over": {
    subject: "Cần xác nhận thay khen thưởng trước đây",
    body: (proof: string) =>
      `Khai báo này đã quá hạn mà chưa được trả lời. Xin ông/bà đối chiếu với ${proof} và trả lời thay.`,
  },
  "passed-on": {
    subject: "Khai báo chậm, đã chuyển người khác xác nhận",
    // Without the body, the subject reads as if the author had been late.
    summary: "Khai báo khen thưởng trước đây chưa được trả lời đúng hạn, nên đã chuyển người khác xác nhận.",
    body: () =>
      "Khai báo của ông/bà chưa được trả lời đúng hạn, nên đã được chuyển cho người khác xác nhận thay. Ông/bà không cần làm gì thêm.",
  },
};

/** Builds an email about an earlier award that still waits for confirmation. */
export function earlierAwardReminderMail(
  facts: {
    readonly entry: EarlierAward;
    readonly due: Instant;
    readonly now: Instant;
    readonly publicUrl: string;
  },
  to: Person,
  kind: keyof typeof messages,
  number = 1,
): Mail {
  const { entry, due, now, publicUrl } = facts;
  const { subject, body } = messages[kind];
  const topic = `${subject}, ${deadlinePhrase(due, now)}`;
  const mail = buildMail(to, {
    id: `${entry.id}-${kind}-${number}-${to.id}`,
    kind: kind === "reminder" ? "earlier-award-asked" : "escalated",
    subject: `${topic}: ${nameWaitingWork(entry)}`,
    blocks: [
      paragraph(body(entry.listed ? "sổ khen thưởng" : "bản chụp quyết định")),
      {
        kind: "button",
        label: "Đăng nhập và xem khai báo",
        url: `${publicUrl}${routes.earlierAward(entry.id)}`,
      },
    ],
  });

  const row =
    kind === "passed-on" ? { summary: messages[kind].summary } : { summary: `${topic}.`, taskSubjectId: entry.id };
  return holdForDigest(mail, { rowName: nameWaitingWork(entry), ...row });
}
