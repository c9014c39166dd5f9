import { buildRoleMail } from "#functions/auth/role-email.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { formatNoticeReason, holdForDigest } from "#functions/platform/mails/notice.mails.ts";
import { nameWaitingWork } from "#functions/who-may-act/earlier-awards/earlier-award-work.rules.ts";
import type { AwardList } from "#schemas/earlier-awards/award-list.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";

const open = "Đăng nhập và xem danh sách";

/** Asks for the confirmation of a list, at the entry that stands for it. */
export function listWaitingMail(
  { count, entered }: AwardList,
  first: EarlierAward,
  to: Person,
  publicUrl: string,
): Mail {
  const subject = `Đề nghị xác nhận ${count} khen thưởng nạp từ sổ cũ`;
  const mail = buildRoleMail("earlier-award-asked", `${first.id}-waiting`, to, subject, [
    paragraph(
      `${entered.by.name} đã nạp ${count} khen thưởng từ sổ khen thưởng cũ. Đề nghị ông/bà đối chiếu với sổ. Khi chưa được xác nhận, các khen thưởng này chưa được tính.`,
    ),
    { kind: "button", label: open, url: `${publicUrl}${routes.earlierAward(first.id)}` },
  ]);
  return holdForDigest(mail, { rowName: nameWaitingWork(first), summary: `${subject}.`, taskSubjectId: first.id });
}

/** Tells a list's author that somebody else has taken it back. */
export function listWithdrawnMail({ id, count, withdrawn }: AwardList, to: Person, publicUrl: string): Mail {
  const subject = `Đã rút cả danh sách ${count} khen thưởng nạp từ sổ cũ`;
  const mail = buildRoleMail("earlier-award-answered", `${id}-withdrawn`, to, subject, [
    paragraph(
      `Danh sách ông/bà nạp đã được rút và không được tính khi xét điều kiện.${formatNoticeReason(withdrawn?.reason)}`,
    ),
    paragraph("Ông/bà có thể sửa tệp và nạp lại."),
    { kind: "button", label: open, url: `${publicUrl}${routes.oldAwardList(id)}` },
  ]);
  return holdForDigest(mail, {
    rowName: "Sổ khen thưởng cũ",
    summary: `${subject}.${formatNoticeReason(withdrawn?.reason)}`,
  });
}
