import type { Mandate } from "../../schemas/ballots/ballot-box.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Session, Voter } from "../../schemas/session.ts";
import { dayOf, shortDate } from "../../schemas/values/dates.ts";
import type { NotSucceeding } from "./seats.rules.ts";
import { seatWords } from "./seats.messages.ts";
import {
  beforeVoting,
  deadline,
  deputyOf,
  mailId,
  paragraph,
  recusals,
  sessionFacts,
  sessionLetter,
  toVote,
} from "./session.mails.ts";

const words = {
  passed: {
    subject: (title: string) => `Ông/bà tiếp nhận vai trò thành viên của phiên: ${title}`,
    tell: (before: string, body: string) =>
      `Ông/bà vừa tiếp nhận từ ông/bà ${before} vai trò thành viên của ${body}. Một phiên bỏ phiếu của đơn vị này đang mở.`,
    vote: "Vị trí này chưa có phiếu, nên lá phiếu nay thuộc về ông/bà. Đường dẫn đã gửi cho người tiền nhiệm không còn dùng được; nếu người tiền nhiệm đã cử người thay thì việc cử đó cũng hết hiệu lực.",
    cast: "Phiếu của vị trí này đã được bỏ trước khi chuyển vai trò. Phiếu đó đã niêm phong và giữ nguyên hiệu lực; mỗi vị trí chỉ có một lá phiếu trong một vòng, nên ông/bà không bỏ phiếu trong vòng này. Không ai xem được phiếu đó chọn gì. Nếu có vòng hai, ông/bà là người bỏ phiếu. Ông/bà không cần làm gì thêm.",
    stands:
      "Số thành viên và số người cần có để phiên có kết quả không thay đổi. Phiếu đã bỏ trước khi chuyển vai trò, nếu có, vẫn giữ nguyên hiệu lực. Ông/bà không cần làm gì thêm; cần hỏi, xin liên hệ Ban Tổ chức cán bộ, Liên minh Hợp tác xã Việt Nam.",
  },
  asked: {
    subject: (due: string, title: string) => `Cần bỏ phiếu thay, hạn ${due}: ${title}`,
    ask: (member: string, body: string) =>
      `${member} không dự được và cử ông/bà bỏ phiếu thay trong phiên của ${body}. Ông/bà trả lời cho từng tập thể, cá nhân trong danh sách; đây là lá phiếu của thành viên đó, không phải lá phiếu thêm.`,
    recused: (names: string) =>
      `Ông/bà không bỏ phiếu cho: ${names}, vì cùng đơn vị hoặc cùng tỉnh với ông/bà hoặc với thành viên đã cử ông/bà.`,
    secret:
      "Đường dẫn này chỉ dành riêng cho ông/bà; không cần tài khoản. Phiếu được niêm phong: không ai biết ông/bà đã chọn gì. Biên bản ghi ai thay ai, không ghi ông/bà chọn gì.",
    silence:
      "Nếu ông/bà không bỏ phiếu trước hạn, thành viên đó được ghi là vắng mặt. Nếu đây là nhầm lẫn, ông/bà không cần làm gì; xin báo cho người đã cử ông/bà.",
  },
  named: {
    subject: (title: string) => `Ông/bà đã cử người thay: ${title}`,
    tell: (deputy: string) =>
      `${deputy} bỏ phiếu thay ông/bà trong phiên này, kể cả vòng hai nếu có. Đường dẫn của ông/bà không bỏ phiếu được nữa.`,
    deputy: "Người thay",
    back: "Khi người thay chưa bỏ phiếu, ông/bà có thể tự bỏ phiếu trở lại: mở đường dẫn bỏ phiếu trong thư mời và bấm “Tự bỏ phiếu trở lại”.",
    wrong:
      "Nếu ông/bà không cử người này, xin mở ngay đường dẫn bỏ phiếu trong thư mời để tự bỏ phiếu trở lại, và báo cho Ban Tổ chức cán bộ.",
  },
  ended: {
    subject: (title: string) => `Ông/bà không còn phải bỏ phiếu thay: ${title}`,
    back: (member: string) =>
      `${member} tự bỏ phiếu trở lại, nên đường dẫn đã gửi cho ông/bà không còn dùng được. Ông/bà không cần làm gì thêm.`,
    passed: (next: string) =>
      `Thành viên đã cử ông/bà vừa chuyển vai trò cho ${next}, nên việc bỏ phiếu thay đã hết hiệu lực và đường dẫn đã gửi cho ông/bà không còn dùng được. Ông/bà không cần làm gì thêm.`,
  },
};

/** The id of the mail to whoever took a seat over, known before its link exists. */
export const seatMailId = ({ id, round }: Pick<Session, "id" | "round">, personId: string) =>
  mailId(`seat-passed-${id}-${round}-${personId}`);

/** Subject and kind are the same whatever became of the vote; only the reader learns which. */
export const seatPassed = (
  session: Session,
  voter: Voter,
  before: string,
  what: { readonly ballot: string } | { readonly outcome: "already-cast" | NotSucceeding },
): Mail =>
  sessionLetter(
    session,
    "seat-passed",
    seatMailId(session, voter.personId),
    voter,
    words.passed.subject(session.title),
    [
      paragraph(words.passed.tell(before, session.bodyName)),
      sessionFacts(session, [deadline(session)]),
      ...("ballot" in what
        ? [
            paragraph(words.passed.vote),
            ...recusals(session, voter),
            toVote(what.ballot),
            ...beforeVoting,
          ]
        : what.outcome === "already-cast"
          ? [paragraph(words.passed.cast)]
          : [paragraph(seatWords.vi.kept[what.outcome]), paragraph(words.passed.stands)]),
    ],
  );

/** Asks a deputy for the member's ballot. `voter` is the member, recused from all that either is. */
export const deputyAsked = (session: Session, voter: Voter, mandate: Mandate, link: string): Mail =>
  sessionLetter(
    session,
    "deputy-asked",
    `deputy-asked-${mandate.sessionId}-${mandate.round}-${mandate.id}`,
    deputyOf(mandate),
    words.asked.subject(shortDate(dayOf(session.closesAt)), session.title),
    [
      paragraph(words.asked.ask(voter.name, session.bodyName)),
      sessionFacts(session, [deadline(session)]),
      ...recusals(session, voter, words.asked.recused),
      toVote(link),
      paragraph(words.asked.secret),
      paragraph(words.asked.silence),
    ],
  );

/** Confirms to a member who votes instead, and how to take that back. */
export const deputyNamed = (session: Session, voter: Voter, mandate: Mandate): Mail =>
  sessionLetter(
    session,
    "deputy-named",
    `deputy-named-${mandate.sessionId}-${mandate.round}-${mandate.id}`,
    voter,
    words.named.subject(session.title),
    [
      paragraph(words.named.tell(mandate.name)),
      sessionFacts(session, [
        {
          label: words.named.deputy,
          value: `${mandate.name}, ${mandate.position}, ${mandate.email}`,
        },
      ]),
      paragraph(words.named.back),
      paragraph(words.named.wrong),
    ],
  );

/** Tells a deputy that there is nothing to vote on any more: the member votes again, or passed the role on. */
export const mandateEnded = (
  session: Session,
  { id, ...deputy }: Pick<Mandate, "id" | "deputyId" | "name" | "email">,
  because: { readonly back: string } | { readonly passed: string },
): Mail => {
  const [kind, why] =
    "back" in because
      ? ["mandate-ended", words.ended.back(because.back)]
      : ["mandate-passed", words.ended.passed(because.passed)];
  return sessionLetter(
    session,
    "mandate-ended",
    `${kind}-${session.id}-${session.round}-${id}`,
    deputyOf(deputy),
    words.ended.subject(session.title),
    [paragraph(why), sessionFacts(session)],
  );
};
