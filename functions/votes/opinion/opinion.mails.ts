import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { formatDateTime, toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import {
  deadlineRow,
  nameSessionContact,
  sessionFactsBlock,
  buildSessionMail,
  type SessionMailRecipient,
} from "../session/session.mails.ts";

const messages = {
  entered: {
    subject: (title: string) => `Có ý kiến bằng văn bản được nhập cho ông/bà: ${title}`,
    intro: (name: string, at: string) => `${name} đã nhập một tờ ý kiến ghi là của ông/bà, kèm bản quét, lúc ${at}.`,
    counts:
      "Ý kiến này chưa phải là phiếu. Ý kiến chỉ được bỏ vào hòm phiếu khi phiên đóng, nếu một người thứ hai đọc bản quét và đọc giống như vậy, và nếu ông/bà không tự bỏ phiếu. Đến lúc đó, lá phiếu của chính ông/bà luôn được ưu tiên.",
    agreed: {
      subject: (title: string) => `Hai người đã đọc tờ ý kiến ghi là của ông/bà: ${title}`,
      intro: (name: string, other: string) =>
        `${name} và ${other} đã đọc tờ ý kiến ghi là của ông/bà, và đọc giống nhau.`,
      counts: "Khi phiên đóng, ý kiến này vào hòm thành lá phiếu của ông/bà, trừ khi ông/bà tự bỏ phiếu trước đó.",
    },
    act: "Muốn tự bỏ phiếu thay cho ý kiến này, ông/bà mở phiếu bầu bằng đường dẫn trong thư này. Đường dẫn này chỉ dành riêng cho ông/bà.",
    button: "Mở phiếu bầu",
    voted: (contact: string) =>
      `Vị trí của ông/bà đã có phiếu, hoặc không bỏ phiếu trong vòng này; ý kiến vừa nhập không thay đổi điều đó. Nếu ông/bà không gửi tờ ý kiến nào, xin báo cho ${contact}; nếu có gửi, ông/bà không cần làm gì thêm.`,
    see: "Xem phiên",
    wrong: (contact: string) =>
      `Nếu ông/bà không gửi tờ ý kiến nào, xin tự bỏ phiếu trước khi phiên đóng, và báo cho ${contact}.`,
  },
  compare: {
    subject: (member: string, due: string, title: string) => `Cần đọc lại ý kiến của ${member}, hạn ${due}: ${title}`,
    ask: (name: string, member: string) =>
      `${name} đã nhập ý kiến bằng văn bản của ${member}, thành viên vắng mặt. Ý kiến chỉ được tính khi một người thứ hai đọc bản quét và đọc giống như vậy. Xin ông/bà mở bản quét và nhập lại những gì ghi trên đó; ông/bà không được xem bản đã nhập.`,
    differs: (member: string, names: string) =>
      `Hai người đọc tờ ý kiến của ${member} khác nhau ở: ${names}. Xin ông/bà xem lại bản quét. Điều ông/bà đã nhập vẫn còn; nếu có chỗ nhầm, xin sửa rồi gửi lại.`,
    leaver: (member: string, name: string) =>
      `Hai người đọc tờ ý kiến của ${member} khác nhau, mà người nhập là ${name} đã thôi vai trò. Chỉ hai người đó mở được bản quét, nên xin ông/bà gửi bản quét mới của tờ ý kiến và nhập lại.`,
    deadlineNote:
      "Nếu đến khi phiên đóng hai người chưa đọc giống nhau, ý kiến này không được tính và biên bản ghi như vậy.",
    button: "Xem bản quét và nhập",
  },
};

/**
 * Builds the email that tells a member that a written opinion was entered for them or, with `other`, confirmed by a
 * second reader. It has a ballot link only if the member can still vote.
 */
export function buildOpinionEnteredMail(
  session: Session,
  voter: Voter,
  { opinion, name, other }: { readonly opinion: WrittenOpinion; readonly name: string; readonly other?: string },
  destination: { readonly ballot: string } | { readonly session: string | undefined },
): Mail {
  const { entered } = messages;
  const { agreed } = entered;
  const idSuffix = `${opinion.sessionId}-${opinion.round}-${opinion.scan.id}`;
  return buildSessionMail(
    session,
    "opinion-entered",
    `opinion-${other === undefined ? "entered" : "agreed"}-${idSuffix}`,
    voter,
    (other === undefined ? entered : agreed).subject(session.title),
    [
      paragraph(
        other === undefined ? entered.intro(name, formatDateTime(opinion.entered.at, "vi")) : agreed.intro(name, other),
      ),
      sessionFactsBlock(session, [deadlineRow(session)]),
      ...("ballot" in destination
        ? [
            paragraph((other === undefined ? entered : agreed).counts),
            paragraph(entered.act),
            { kind: "button", label: entered.button, url: destination.ballot } as const,
            paragraph(entered.wrong(nameSessionContact(session))),
          ]
        : [
            paragraph(entered.voted(nameSessionContact(session))),
            ...(destination.session === undefined
              ? []
              : [{ kind: "button", label: entered.see, url: destination.session } as const]),
          ]),
    ],
  );
}

export type CheckReason =
  | { readonly enteredBy: string }
  | { readonly differing: readonly string[] }
  | { readonly leaver: string };

/**
 * Builds the email that asks for a second reading of a written opinion, or for another look if the two readings differ.
 */
export function buildCheckOpinionMail(
  session: Session,
  to: SessionMailRecipient,
  opinion: WrittenOpinion,
  details: {
    readonly member: string;
    readonly url: string;
    readonly because: CheckReason;
  },
): Mail {
  const { compare } = messages;
  const { member, url, because } = details;
  const { sessionId, scan, round } = opinion;
  const { id, requestText } = describeCheck(opinion, member, because);
  return buildSessionMail(
    session,
    "opinion-to-compare",
    `opinion-${id}-${sessionId}-${round}-${scan.id}-${to.personId}`,
    to,
    compare.subject(member, formatShortDate(toLocalDate(session.closesAt)), session.title),
    [
      paragraph(requestText),
      sessionFactsBlock(session, [deadlineRow(session)]),
      { kind: "button", label: compare.button, url },
      paragraph(compare.deadlineNote),
    ],
  );
}

function describeCheck({ version, secondReaders = [] }: WrittenOpinion, member: string, because: CheckReason) {
  const { compare } = messages;
  if ("enteredBy" in because) {
    // Somebody who is named again is asked again.
    const id = secondReaders.length > 1 ? `compare-${secondReaders.length}` : "compare";
    return { id, requestText: compare.ask(because.enteredBy, member) };
  }

  const requestText =
    "leaver" in because
      ? compare.leaver(member, because.leaver)
      : compare.differs(member, abridgeNames(because.differing, "vi"));
  return { id: `differs-${version}`, requestText };
}
