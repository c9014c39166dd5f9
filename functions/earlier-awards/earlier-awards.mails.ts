import { buildRoleMail } from "#functions/auth/role-email.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { formatNoticeReason, holdForDigest } from "#functions/platform/mails/notice.mails.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isSameCertificateWording } from "#schemas/submissions/certificate-wording.ts";
import { formatLine } from "./correction/correction.rules.ts";
import { summariseEntry } from "./earlier-award.rules.ts";

const messages = {
  waiting: {
    subject: "Đề nghị xác nhận khen thưởng trước đây",
    intro:
      "Đề nghị ông/bà đối chiếu khai báo sau với bản chụp quyết định. Khi chưa được xác nhận, khen thưởng này chưa được tính.",
  },
  confirmed: {
    subject: "Đã xác nhận khen thưởng trước đây",
    intro: "Khen thưởng sau đã được xác nhận và được tính khi xét điều kiện.",
  },
  refused: {
    subject: "Không xác nhận khen thưởng trước đây",
    intro: "Khai báo sau không được xác nhận. Ông/bà có thể sửa và khai báo lại.",
  },
  withdrawn: {
    subject: "Đã rút khai báo khen thưởng trước đây",
    intro: "Khai báo sau đã được rút và không được tính khi xét điều kiện.",
  },
  lineRefused: "Tên sau không được xác nhận là được khen thưởng. Nếu có nhầm lẫn, xin đính chính ở trang của văn bản.",
  reason: (reason: string) => `Lý do: ${reason}`,
  open: "Đăng nhập và xem khai báo",
};

const aboutCorrection = {
  wholePaper: "Số và ngày mới cũng được ghi cho các tên khác của văn bản này.",
  waiting: {
    subject: "Đề nghị xác nhận đính chính khen thưởng",
    intro: "Đề nghị ông/bà đối chiếu đính chính sau với văn bản. Khi chưa được xác nhận, kết quả cũ vẫn giữ nguyên.",
  },
  confirmed: { subject: "Đã xác nhận đính chính khen thưởng", intro: "Kết quả đã ghi nhận được đính chính như sau." },
  refused: {
    subject: "Không xác nhận đính chính khen thưởng",
    intro: "Đính chính sau không được xác nhận, nên kết quả cũ vẫn giữ nguyên. Ông/bà có thể đính chính lại.",
  },
  withdrawn: { subject: "Đã rút đính chính khen thưởng", intro: "Nội dung sau đã được rút và không được tính." },
};

/** Builds the email about an entry's new state. It is held for the recipient's daily email. */
export function earlierAwardMail(
  entry: EarlierAward & { readonly state: Exclude<EarlierAward["state"], "draft"> },
  unit: Organisation,
  to: Person,
  publicUrl: string,
): Mail {
  const { id, state, nominee, withdrawn, answered, corrects } = entry;
  // Withdrawing a confirmed correction withdraws the award, and does not bring the former wording back.
  const isAboutCorrection = corrects !== undefined && !(withdrawn && answered);
  const { subject, intro } = (isAboutCorrection ? aboutCorrection : messages)[state];
  const reason = (withdrawn ?? answered)?.reason;
  const before = corrects?.before;

  const kind = state === "waiting" ? "earlier-award-asked" : "earlier-award-answered";
  const mail = buildRoleMail(kind, `${id}-${state}`, to, `${subject}: ${nominee}`, [
    paragraph(state === "refused" && entry.source ? messages.lineRefused : intro),
    paragraph(`${summariseEntry(entry, unit)}.`),
    ...(before ? [paragraph(`Trước khi đính chính: ${formatLine(before, "vi", before.paper)}.`)] : []),
    ...(corrects && !isSameCertificateWording(corrects, corrects.before)
      ? [paragraph(`Đính chính thành: ${formatLine({ ...corrects, name: nominee }, "vi")}.`)]
      : []),
    ...(corrects?.wholePaper && state === "waiting" ? [paragraph(aboutCorrection.wholePaper)] : []),
    ...(reason === undefined ? [] : [paragraph(messages.reason(reason))]),
    { kind: "button", label: messages.open, url: `${publicUrl}${routes.earlierAward(id)}` },
  ]);
  return holdForDigest(mail, {
    rowName: nominee,
    summary: `${subject} (số ${entry.number}).${formatNoticeReason(reason)}`,
    ...(state === "waiting" && { taskSubjectId: id }),
  });
}
