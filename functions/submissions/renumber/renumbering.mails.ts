import {
  formatNameAs,
  type PaperNumber,
  renumberingPath,
} from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { buildNoticeMail, formatNoticeReason } from "#functions/platform/mails/notice.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { getStandingNumber, type ProvinceSubmission } from "#schemas/submissions/province-submission.ts";

const steps = {
  proposed: {
    topic: "Đề nghị xác nhận đính chính số, ngày",
    verb: "đề nghị ông/bà đối chiếu với bản đã ký và xác nhận",
  },
  confirmed: { topic: "Đã xác nhận đính chính số, ngày", verb: "đã xác nhận" },
  dropped: { topic: "Đã bỏ đính chính số, ngày", verb: "đã bỏ" },
};

export type RenumberingNews = {
  readonly step: keyof typeof steps;
  /** The paper before this step. */
  readonly paper: ProvinceSubmission;
  readonly corrected: PaperNumber;
  readonly byName: string;
  readonly reason?: string;
};

/** Sent at once: a held request could outlive the correction that it names. */
export function renumberingMail(to: Person, news: RenumberingNews, publicUrl: string): Mail {
  const { step, paper, corrected, byName, reason } = news;
  const { topic, verb } = steps[step];
  const name = formatNameAs(paper, getStandingNumber(paper), "vi");
  const change = `việc đính chính ${name} của ${paper.issuer} thành ${formatNameAs(paper, corrected, "vi")}`;
  return buildNoticeMail(to, {
    id: `renumbering-${paper.id}-${paper.version}`,
    subject: `${topic}: ${name}`,
    rowName: name,
    summary: `${byName} ${verb} ${change}.${formatNoticeReason(reason)}`,
    button: { label: "Đăng nhập và xem đính chính", url: `${publicUrl}${renumberingPath(paper.id)}` },
    isUrgent: true,
  });
}
