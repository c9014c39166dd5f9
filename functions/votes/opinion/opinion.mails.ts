import type { Mail } from "../../../schemas/mail.ts";
import type { Session, Voter } from "../../../schemas/session.ts";
import type { WrittenOpinion } from "../../../schemas/ballots/written-opinion.ts";
import { dateAndTime, dayOf, shortDate } from "../../../schemas/values/dates.ts";
import {
  deadline,
  paragraph,
  sessionFacts,
  sessionLetter,
  type SessionReader,
} from "../session.mails.ts";

const words = {
  entered: {
    subject: (title: string) => `Có ý kiến bằng văn bản được nhập cho ông/bà: ${title}`,
    tell: (name: string, at: string) =>
      `${name} đã nhập một tờ ý kiến ghi là của ông/bà, kèm bản quét, lúc ${at}.`,
    counts:
      "Ý kiến này chưa phải là phiếu. Nó chỉ vào hòm khi phiên đóng, nếu một người thứ hai đọc bản quét và đọc giống như vậy, và nếu ông/bà không tự bỏ phiếu. Đến lúc đó, lá phiếu của chính ông/bà luôn được ưu tiên.",
    agreed: {
      subject: (title: string) => `Hai người đã đọc tờ ý kiến ghi là của ông/bà: ${title}`,
      tell: (name: string, other: string) =>
        `${name} và ${other} đã đọc tờ ý kiến ghi là của ông/bà, và đọc giống nhau.`,
      counts:
        "Khi phiên đóng, ý kiến này vào hòm thành lá phiếu của ông/bà, trừ khi ông/bà tự bỏ phiếu trước đó.",
    },
    act: "Ông/bà mở phiếu bầu bằng đường dẫn dưới đây để xem điều đã nhập, xác nhận, hoặc bỏ phiếu khác đi. Đường dẫn này thay cho đường dẫn trong thư trước và chỉ dành riêng cho ông/bà.",
    button: "Mở phiếu bầu",
    voted:
      "Vị trí của ông/bà đã có phiếu, hoặc không bỏ phiếu trong vòng này; ý kiến vừa nhập không thay đổi điều đó. Nếu ông/bà không gửi tờ ý kiến nào, xin báo cho Ban Tổ chức cán bộ, Liên minh Hợp tác xã Việt Nam; nếu có gửi, ông/bà không cần làm gì thêm.",
    see: "Xem phiên",
    wrong:
      "Nếu ông/bà không gửi tờ ý kiến nào, xin tự bỏ phiếu trước khi phiên đóng, và báo cho Ban Tổ chức cán bộ, Liên minh Hợp tác xã Việt Nam.",
  },
  compare: {
    subject: (member: string, due: string, title: string) =>
      `Cần đọc lại ý kiến của ${member} trước ${due}: ${title}`,
    ask: (name: string, member: string) =>
      `${name} đã nhập ý kiến bằng văn bản của ${member}, thành viên vắng mặt. Ý kiến chỉ được tính khi một người thứ hai đọc bản quét và đọc giống như vậy. Xin ông/bà mở bản quét và nhập lại những gì ghi trên đó; ông/bà không được xem bản đã nhập.`,
    differs: (member: string, names: string) =>
      `Hai người đọc tờ ý kiến của ${member} khác nhau ở: ${names}. Xin ông/bà xem lại bản quét. Điều ông/bà đã nhập vẫn còn; nếu có chỗ nhầm, xin sửa rồi gửi lại.`,
    silence:
      "Nếu đến khi phiên đóng hai người chưa đọc giống nhau, ý kiến này không được tính và biên bản ghi như vậy.",
    button: "Xem bản quét và nhập",
  },
};

/**
 * Tells a member that somebody typed in a paper as the member's, and once more when somebody else has read
 * the same, with the own ballot link; or with none when no ballot is awaited of the member, which nobody
 * else is told.
 */
export const opinionEntered = (
  session: Session,
  voter: Voter,
  {
    opinion,
    name,
    other,
  }: { readonly opinion: WrittenOpinion; readonly name: string; readonly other?: string },
  go: { readonly ballot: string } | { readonly session: string },
): Mail => {
  const { entered } = words;
  const { agreed } = entered;
  const about = `${opinion.sessionId}-${opinion.round}-${opinion.scan.id}`;
  return sessionLetter(
    session,
    "opinion-entered",
    `opinion-${other === undefined ? "entered" : "agreed"}-${about}`,
    voter,
    (other === undefined ? entered : agreed).subject(session.title),
    [
      paragraph(
        other === undefined
          ? entered.tell(name, dateAndTime(opinion.entered.at, "vi"))
          : agreed.tell(name, other),
      ),
      sessionFacts(session, [deadline(session)]),
      ...("ballot" in go
        ? [
            paragraph((other === undefined ? entered : agreed).counts),
            paragraph(entered.act),
            { kind: "button", label: entered.button, url: go.ballot } as const,
            paragraph(entered.wrong),
          ]
        : [
            paragraph(entered.voted),
            { kind: "button", label: entered.see, url: go.session } as const,
          ]),
    ],
  );
};

/** Asks somebody to read a paper a second time, or once more where two have read it differently. */
export const toCompare = (
  session: Session,
  to: SessionReader,
  { sessionId, scan, round, version }: WrittenOpinion,
  asked: {
    readonly member: string;
    readonly url: string;
    readonly because: { readonly enteredBy: string } | { readonly differing: readonly string[] };
  },
): Mail => {
  const { compare } = words;
  const { member, url, because } = asked;
  const [id, ask] =
    "differing" in because
      ? [`differs-${version}`, compare.differs(member, because.differing.join("; "))]
      : ["compare", compare.ask(because.enteredBy, member)];
  return sessionLetter(
    session,
    "opinion-to-compare",
    `opinion-${id}-${sessionId}-${round}-${scan.id}-${to.personId}`,
    to,
    compare.subject(member, shortDate(dayOf(session.closesAt)), session.title),
    [
      paragraph(ask),
      sessionFacts(session, [deadline(session)]),
      { kind: "button", label: compare.button, url },
      paragraph(compare.silence),
    ],
  );
};
