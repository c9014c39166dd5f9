import type { Mail } from "#schemas/messaging/mail.ts";
import type { GrantorAnswer } from "#schemas/submissions/submission-reference.ts";
import {
  buildNominationMail,
  nominationFactsBlock,
  type NominationMailContext,
  nominationPageButton,
  paragraph,
  withoutDueDate,
} from "../../dossier/nomination.mails.ts";
import {
  formatAnswerCitation,
  formatProposalOutcome,
  submissionFactMessages,
} from "../../dossier/submission-facts.messages.ts";

/** Builds the email that tells an officer the grantor's answer. It may wait for the daily digest. */
export function grantorAnswerMail(
  context: NominationMailContext,
  grantorAnswer: GrantorAnswer,
  answerId: string,
): Mail {
  const outcome = formatProposalOutcome({ ...context.nomination, grantorAnswer }, "vi") ?? "";
  const { grantedNext, notGrantedNext } = submissionFactMessages.vi;
  const subject = `${outcome}: ${context.nomination.nominee.name}`;
  return {
    ...buildNominationMail(context, "grantor-answered", answerId, subject, [
      paragraph(`${outcome}. Căn cứ: ${formatAnswerCitation(grantorAnswer, "vi")}.`),
      paragraph(grantorAnswer.award ? grantedNext : notGrantedNext),
      nominationFactsBlock(withoutDueDate(context)),
      nominationPageButton(context, "Xem hồ sơ"),
    ]),
    mayWait: true,
    result: { outcome: grantorAnswer.award ? "awarded" : "not-chosen", nominationIds: [context.nomination.id] },
  };
}
