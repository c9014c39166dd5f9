import type { Mail } from "../../../schemas/mail.ts";
import type { Session } from "../../../schemas/session.ts";
import { toLocalDate, formatShortDate } from "../../../schemas/values/dates.ts";
import {
  votingNoteBlocks,
  deadlineRow,
  paragraph,
  paragraphForRelation,
  sessionFactsBlock,
  buildSessionMail,
  voteButton,
  type BallotRelation,
  type SessionMailRecipient,
} from "../session.mails.ts";

const messages = {
  subject: (due: string, title: string) => `Nhắc bỏ phiếu, hạn ${due}: ${title}`,
  intro: {
    own: () =>
      "Phiên này chưa nhận được phiếu của ông/bà. Xin ông/bà dành ít phút bỏ phiếu trước hạn.",
    deputed: (deputy: string) =>
      `Phiên này chưa nhận được phiếu mà ${deputy} bỏ thay ông/bà; ${deputy} cũng được nhắc. Nếu muốn tự bỏ phiếu, ông/bà mở đường dẫn dưới đây và bấm “Tự bỏ phiếu trở lại” trước.`,
    deputy: (member: string) =>
      `Phiên này chưa nhận được phiếu mà ông/bà bỏ thay ${member}. Xin ông/bà dành ít phút bỏ phiếu trước hạn.`,
  },
  link: "Thư này có đường dẫn mới; đường dẫn trong thư trước không còn dùng được. Nếu ông/bà vừa bỏ phiếu xong, xin bỏ qua thư này: phiếu của ông/bà vẫn còn nguyên.",
};

/**
 * Builds the reminder email, with a new ballot link, for a member who has not voted or their
 * deputy.
 */
export const buildBallotReminderMail = (
  session: Session,
  voter: SessionMailRecipient,
  number: number,
  link: string,
  relation: BallotRelation,
): Mail =>
  buildSessionMail(
    session,
    "ballot-reminder",
    `ballot-reminder-${session.id}-${number}-${voter.personId}`,
    voter,
    messages.subject(formatShortDate(toLocalDate(session.closesAt)), session.title),
    [
      paragraphForRelation(messages.intro, relation),
      sessionFactsBlock(session, [deadlineRow(session)]),
      voteButton(link),
      paragraph(messages.link),
      ...votingNoteBlocks(session),
    ],
  );
