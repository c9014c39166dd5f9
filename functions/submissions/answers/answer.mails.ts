import {
  buildNominationMail,
  formatAwardSubject,
  nominationFactsBlock,
  type NominationMailContext,
  nominationPageButton,
  withoutDueDate,
  buildDossierRow,
} from "#functions/nominations/dossier/nomination.mails.ts";
import {
  formatAnswerCitation,
  formatProposalOutcome,
  submissionFactMessages,
} from "#functions/nominations/dossier/submission-facts.messages.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { formatNoticeReason, holdForDigest } from "#functions/platform/mails/notice.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import type { SubmissionAnswer } from "#schemas/submissions/submission-answer.ts";
import type { GrantorAnswer } from "#schemas/submissions/submission-reference.ts";

/** Builds the email that tells an officer the grantor's answer. It may wait for the daily digest. */
export function grantorAnswerMail(
  context: NominationMailContext,
  grantorAnswer: GrantorAnswer,
  answerId: string,
): Mail {
  const outcome = formatProposalOutcome({ ...context.nomination, grantorAnswer }, "vi") ?? "";
  const { grantedNext, notGrantedNext } = submissionFactMessages.vi;
  const subject = grantorAnswer.award
    ? formatAwardSubject(context.nomination, grantorAnswer.award)
    : `${outcome}: ${context.nomination.nominee.name}`;
  const mail = buildNominationMail(context, "grantor-answered", answerId, subject, [
    paragraph(`${outcome}. Căn cứ: ${formatAnswerCitation(grantorAnswer, "vi")}.`),
    paragraph(grantorAnswer.award ? grantedNext : notGrantedNext),
    nominationFactsBlock(withoutDueDate(context)),
    nominationPageButton(context, "Xem hồ sơ"),
  ]);
  const row = buildDossierRow(context.nomination, `${outcome}.`);
  return {
    // A grant's outcome names its award, which may differ from the proposed one.
    ...holdForDigest(mail, grantorAnswer.award ? { ...row, summary: `${outcome}.` } : row),
    result: { outcome: grantorAnswer.award ? "awarded" : "not-chosen", nominationIds: [context.nomination.id] },
  };
}

export function correctedAnswerMail(context: NominationMailContext, answer: SubmissionAnswer, reason: string): Mail {
  const { name } = awardStanding(context.nomination);
  const outcome = formatProposalOutcome(context.nomination, "vi") ?? "";
  const mail = buildNominationMail(context, "grantor-answered", answer.id, `Đính chính kết quả khen thưởng: ${name}`, [
    paragraph(`Kết quả đã ghi nhận được đính chính như sau. ${name}: ${outcome}.`),
    paragraph(`Căn cứ: ${formatAnswerCitation(answer, "vi")}. Lý do đính chính: ${reason}`),
    nominationPageButton(context, "Xem hồ sơ"),
  ]);
  return holdForDigest(mail, {
    rowName: name,
    summary: `Đính chính kết quả: ${outcome}.${formatNoticeReason(reason)}`,
  });
}
