import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import {
  sessionFactsBlock,
  buildSessionMail,
  deputyRecipient,
  nameSessionContact,
  nameRound,
} from "../session/session.mails.ts";

const messages = {
  subject: (session: Session) => `${nameRound("Đã nhận phiếu", session)} của ông/bà: ${session.title}`,
  intro: "Một lá phiếu đã được bỏ bằng đường dẫn của ông/bà.",
  wrong: (contact: string) => `Nếu không phải ông/bà bỏ phiếu, xin báo ngay cho ${contact}.`,
};

/** Tells a voter that her link has voted. Others may read her mailbox, so it holds neither choices nor receipt. */
export const buildBallotCastMail = (session: Session, voter: Voter, deputy?: Mandate): Mail =>
  buildSessionMail(
    session,
    "ballot-receipt",
    `ballot-receipt-${session.id}-${session.round}-${voter.personId}`,
    deputy ? deputyRecipient(deputy) : voter,
    messages.subject(session),
    [paragraph(messages.intro), sessionFactsBlock(session), paragraph(messages.wrong(nameSessionContact(session)))],
  );
