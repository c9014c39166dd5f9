import type { Mail } from "../../../schemas/mail.ts";
import type { Session } from "../../../schemas/session.ts";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import {
  beforeVoting,
  deadline,
  paragraph,
  said,
  sessionFacts,
  sessionLetter,
  toVote,
  type BallotOf,
  type SessionReader,
} from "../session.mails.ts";

const words = {
  subject: (due: string, title: string) => `Nhắc bỏ phiếu, hạn ${due}: ${title}`,
  tell: {
    own: () =>
      "Phiên này chưa nhận được phiếu của ông/bà. Xin ông/bà dành ít phút bỏ phiếu trước hạn.",
    deputed: (deputy: string) =>
      `Phiên này chưa nhận được phiếu mà ${deputy} bỏ thay ông/bà; ${deputy} cũng được nhắc. Nếu muốn tự bỏ phiếu, ông/bà mở đường dẫn dưới đây và bấm “Tự bỏ phiếu trở lại” trước.`,
    deputy: (member: string) =>
      `Phiên này chưa nhận được phiếu mà ông/bà bỏ thay ${member}. Xin ông/bà dành ít phút bỏ phiếu trước hạn.`,
  },
  link: "Thư này có đường dẫn mới; đường dẫn trong thư trước không còn dùng được. Nếu ông/bà vừa bỏ phiếu xong, xin bỏ qua thư này: phiếu của ông/bà vẫn còn nguyên.",
};

/** Reminds a member whose ballot is missing, or the deputy who casts it, with a new link. */
export const ballotReminded = (
  session: Session,
  voter: SessionReader,
  number: number,
  link: string,
  of: BallotOf,
): Mail =>
  sessionLetter(
    session,
    "ballot-reminder",
    `ballot-reminder-${session.id}-${number}-${voter.personId}`,
    voter,
    words.subject(shortDate(dayOf(session.closesAt)), session.title),
    [
      said(words.tell, of),
      sessionFacts(session, [deadline(session)]),
      toVote(link),
      paragraph(words.link),
      ...beforeVoting,
    ],
  );
