import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { Person } from "../../../schemas/registry.ts";
import type { Extension } from "../../../schemas/session-acts.ts";
import type { Session } from "../../../schemas/session.ts";
import { dateAndTime, dayOf, shortDate } from "../../../schemas/values/dates.ts";
import {
  beforeVoting,
  deadline,
  mailId,
  paragraph,
  said,
  sessionFacts,
  sessionLetter,
  toVote,
  type BallotOf,
  type SessionReader,
} from "../session.mails.ts";

const words = {
  extended: {
    subject: (due: string, title: string) => `Gia hạn bỏ phiếu đến ${due}: ${title}`,
    tell: (from: string, to: string) =>
      `Phiên bỏ phiếu đã được gia hạn: giờ đóng phiên chuyển từ ${from} sang ${to}.`,
    voted: {
      own: () => "Phiếu của ông/bà đã ở trong hòm và vẫn còn nguyên; ông/bà không cần làm gì thêm.",
      deputed: (deputy: string) =>
        `Phiếu mà ${deputy} bỏ thay ông/bà đã ở trong hòm và vẫn còn nguyên; ông/bà không cần làm gì thêm.`,
      deputy: (member: string) =>
        `Phiếu mà ông/bà bỏ thay ${member} đã ở trong hòm và vẫn còn nguyên; ông/bà không cần làm gì thêm.`,
    },
    link: {
      own: () =>
        "Ông/bà chưa bỏ phiếu. Thư này có đường dẫn mới; đường dẫn trong thư trước không còn dùng được.",
      deputed: (deputy: string) =>
        `${deputy} chưa bỏ phiếu thay ông/bà và cũng được báo giờ đóng mới. Nếu muốn tự bỏ phiếu, ông/bà mở đường dẫn mới dưới đây và bấm “Tự bỏ phiếu trở lại” trước; đường dẫn trong thư trước không còn dùng được.`,
      deputy: (member: string) =>
        `Ông/bà chưa bỏ phiếu thay ${member}. Thư này có đường dẫn mới; đường dẫn trong thư trước không còn dùng được.`,
    },
    before: "Hạn trước",
    after: "Hạn mới",
    see: "Xem phiên",
  },
  unreached: {
    subject: (title: string) => `Thư mời bỏ phiếu chưa tới, phiên được gia hạn: ${title}`,
    tell: (names: string, to: string) =>
      `Đến giờ đóng phiên, thư mời bỏ phiếu chưa tới hoặc tới quá muộn: ${names}. Để không ai mất quyền bỏ phiếu vì lỗi thư, hệ thống đã tự gia hạn phiên đến ${to}. Phiếu đã bỏ vẫn còn nguyên; mọi thành viên đều được báo giờ đóng mới.`,
    next: "Xin ông/bà hỏi lại địa chỉ thư của những người này, rồi mở trang phiên để gửi lại thư mời. Nếu địa chỉ sai hoặc người đó đã nghỉ, xin báo người quản trị sửa địa chỉ hoặc chuyển vai trò.",
    silence: (times: number) =>
      `Phiên tự gia hạn nhiều nhất ${times} lần trong một vòng; sau đó phiên đóng và được kiểm phiếu. Hệ thống không cho biết ai đã hay chưa bỏ phiếu.`,
    button: "Mở trang phiên và gửi lại thư mời",
  },
};

/** Tells a member or a deputy of more time: with a new link, or that the ballot which was cast stands. */
export const ballotExtended = (
  session: Session,
  voter: SessionReader,
  { number, from, to }: Pick<Extension, "from" | "to"> & { readonly number: number },
  go: { readonly ballot: string } | { readonly session: string },
  of: BallotOf,
): Mail => {
  const [before, after] = [dateAndTime(from, "vi"), dateAndTime(to, "vi")];
  return sessionLetter(
    session,
    "ballot-extended",
    mailId(`ballot-extended-${session.id}-${number}-${voter.personId}`),
    voter,
    words.extended.subject(shortDate(dayOf(to)), session.title),
    [
      paragraph(words.extended.tell(before, after)),
      sessionFacts(session, [
        { label: words.extended.before, value: before },
        { label: words.extended.after, value: after },
      ]),
      ...("ballot" in go
        ? [said(words.extended.link, of), toVote(go.ballot), ...beforeVoting]
        : [
            said(words.extended.voted, of),
            // A deputy need not be anybody who can sign in.
            ...(of.as === "deputy"
              ? []
              : [{ kind: "button", label: words.extended.see, url: go.session } as const]),
          ]),
    ],
  );
};

/** Tells whoever runs a session that it goes on by itself, because members were never reached. */
export const votersUnreached = (
  session: Session,
  { id: personId, name, email }: Person,
  { number, to, unreached = [] }: Extension & { readonly number: number },
  url: string,
): Mail =>
  sessionLetter(
    session,
    "voters-unreached",
    `voters-unreached-${session.id}-${number}-${personId}`,
    { personId, name, email },
    words.unreached.subject(session.title),
    [
      paragraph(words.unreached.tell(unreached.join(", "), dateAndTime(to, "vi"))),
      sessionFacts(session, [deadline(session)]),
      paragraph(words.unreached.next),
      { kind: "button", label: words.unreached.button, url },
      paragraph(words.unreached.silence(sessionRules.timesForUnreached)),
    ],
  );
