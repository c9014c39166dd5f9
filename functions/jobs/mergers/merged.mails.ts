import { buildNominationMail, type NominationMailContext } from "#functions/nominations/dossier/nomination.mails.ts";
import { buildMail } from "#functions/platform/mails/envelope.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { MovedSeat } from "#functions/registry/merge/mergers.rules.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Organisation, Person, RoleName } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";

const roleDescriptions: Partial<Record<RoleName, string>> = {
  reviewer: "thẩm định hồ sơ",
  "cluster-voter": "bình xét và bỏ phiếu",
  officer: "lập hồ sơ",
};

/** Emails are in Vietnamese, because most recipients have not chosen a language. */
const messages = {
  subject: (name: string) => `Liên minh của ông/bà nay là ${name}`,
  merged: (before: string, after: string, day: string) => `Từ ngày ${day}, ${before} nhập vào ${after}.`,
  goesOn: (role: string) =>
    `Ông/bà tiếp tục ${role} tại liên minh mới. Hồ sơ đang chờ đã chuyển sang đó; về từng hồ sơ, ông/bà nhận thư riêng với đường dẫn mới. Giao ước thi đua mà một liên minh cũ đã ký được tính cho liên minh mới; nếu còn phải ký, sẽ có thư mời mới. Ông/bà vẫn đăng nhập bằng địa chỉ thư này. Nếu có dùng khóa API cho vai trò này, xin tạo khóa mới.`,
  begins: (day: string) => `Vai trò của ông/bà chuyển sang liên minh mới, và vẫn bắt đầu từ ngày ${day}.`,
  ends: (role: string, next: string) =>
    `Liên minh mới chỉ có một phiếu trong cụm, và ${next} ${role} thay cho cả các liên minh cũ. Phần việc này của ông/bà đã kết thúc; ông/bà không cần làm gì thêm.`,
  wrong: "Nếu thấy điều gì không đúng, xin gọi số điện thoại ở cuối thư.",
};

type SeatMergerFacts = MovedSeat & {
  readonly holder: Person;
  readonly next: Person;
  readonly before: Organisation;
  readonly heir: Organisation;
};

/** Builds the email that explains to a seat holder how an alliance merger affects their seat. */
export function seatMergedMail({ from, holder, next, before, heir }: SeatMergerFacts): Mail {
  const role = roleDescriptions[from.role] ?? "giữ vai trò của mình";
  const keptSeatText = from.from > heir.from ? messages.begins(formatShortDate(from.from)) : messages.goesOn(role);
  const paragraphs = [
    messages.merged(before.name, heir.name, formatShortDate(heir.from)),
    next.id === holder.id ? keptSeatText : messages.ends(role, next.name),
    messages.wrong,
  ];
  return buildMail(holder, {
    id: `seat-merged-${from.role}-${holder.id}-${before.id}`,
    kind: "seat-changed",
    subject: messages.subject(heir.name),
    blocks: paragraphs.map(paragraph),
  });
}

/** Has no link, because the officers of the unit that has ended can no longer open the dossier. */
export function dossierPassedMail(context: NominationMailContext, successor: Organisation): Mail {
  const { nominee } = context.nomination;
  const subject = `Hồ sơ đã chuyển sang đơn vị nhận sáp nhập: ${nominee.name}`;
  return buildNominationMail(context, "seat-changed", successor.id, subject, [
    paragraph(
      `Hồ sơ của ${nominee.name} được trả lại để bổ sung. Vì đơn vị của ông/bà đã sáp nhập, ${successor.name} làm tiếp hồ sơ này. Ông/bà không cần làm gì thêm.`,
    ),
    paragraph(messages.wrong),
  ]);
}
