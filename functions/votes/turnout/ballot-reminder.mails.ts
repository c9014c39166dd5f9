import { toMailId } from "#functions/platform/mails/envelope.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import {
  destinationBlocks,
  deadlineRow,
  paragraphForRelation,
  sessionFactsBlock,
  buildSessionMail,
  type NoticeDestination,
  type BallotRelation,
  type SessionMailRecipient,
  nameRound,
  runoffBlocks,
} from "../session/session.mails.ts";

const messages = {
  subject: (due: string, session: Session) => `${nameRound("Nhắc bỏ phiếu", session)}, hạn ${due}: ${session.title}`,
  intro: {
    own: () => "Nếu chưa bỏ phiếu, xin ông/bà dành ít phút bỏ phiếu trước hạn.",
    deputed: (deputy: string) =>
      `Ông/bà đã cử ${deputy} bỏ phiếu thay; ${deputy} cũng được nhắc. Nếu muốn tự bỏ phiếu, ông/bà mở đường dẫn trong thư này và bấm “Tự bỏ phiếu trở lại” trước.`,
    deputy: (member: string) => `Nếu chưa bỏ phiếu thay ${member}, xin ông/bà dành ít phút bỏ phiếu trước hạn.`,
  },
  everyone:
    "Thư này gửi tới mọi thành viên, để thư không làm lộ ai đã bỏ phiếu. Nếu đã bỏ phiếu, ông/bà mở phiếu bầu để xem hệ thống đã ghi nhận chưa.",
};

/** Returns the id of a person's reminder. `occasion` distinguishes the reminders of a session. */
export const ballotReminderMailId = (
  { id }: Pick<Session, "id">,
  occasion: number | string,
  personId: string,
): string => toMailId(`ballot-reminder-${id}-${occasion}-${personId}`);

/** Returns the id of the invitation that a reminder repeats for a person who did not receive it. */
export const repeatedInvitationMailId = ({ id }: Pick<Session, "id">, number: number, personId: string): string =>
  toMailId(`ballot-again-${id}-${number}-${personId}`);

/** Builds the reminder email for a member or their deputy. It is the same whether or not they have voted. */
export const buildBallotReminderMail = (
  session: Session,
  voter: SessionMailRecipient,
  occasion: number | string,
  destination: NoticeDestination,
  relation: BallotRelation,
): Mail =>
  buildSessionMail(
    session,
    "ballot-reminder",
    ballotReminderMailId(session, occasion, voter.personId),
    voter,
    messages.subject(formatShortDate(toLocalDate(session.closesAt)), session),
    [
      paragraphForRelation(messages.intro, relation),
      ...runoffBlocks(session),
      sessionFactsBlock(session, [deadlineRow(session)]),
      ...destinationBlocks(session, destination, relation),
      paragraph(messages.everyone),
    ],
  );

/** Builds the reminders, without a link, for the holders of seats that were handed over. */
export const buildSuccessorReminderMails = (
  session: Session,
  successors: readonly SessionMailRecipient[],
  occasion: number | string,
  publicUrl: string,
): Mail[] =>
  successors.map((to) =>
    buildBallotReminderMail(
      session,
      to,
      occasion,
      { session: `${publicUrl}${routes.session(session.id)}` },
      { as: "own" },
    ),
  );
