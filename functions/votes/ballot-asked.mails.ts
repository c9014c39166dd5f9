import type { Mail } from "../../schemas/mail.ts";
import type { Session, Voter } from "../../schemas/session.ts";
import { dateAndTime, dayOf, shortDate } from "../../schemas/values/dates.ts";
import { candidatesOf } from "../../schemas/rules/rounds.rules.ts";
import {
  ballotMailId,
  beforeVoting,
  deadline,
  paragraph,
  recusals,
  sessionFacts,
  sessionLetter,
  toVote,
} from "./session.mails.ts";

const words = {
  subject: (due: string, title: string, round: number) =>
    round === 1
      ? `Cần bỏ phiếu, hạn ${due}: ${title}`
      : `Cần bỏ phiếu vòng ${round}, hạn ${due}: ${title}`,
  ask: (body: string) =>
    `${body} mời ông/bà bỏ phiếu kín, với tư cách thành viên, cho từng tập thể, cá nhân trong danh sách.`,
  again:
    "Ở vòng một, một số đối tượng bằng phiếu nhau ở vị trí cuối cùng. Vòng này chỉ bỏ phiếu cho các đối tượng đó.",
  deputy: (name: string) =>
    `${name} tiếp tục bỏ phiếu thay ông/bà ở vòng này và đã nhận thư. Nếu muốn tự bỏ phiếu, ông/bà mở đường dẫn dưới đây trước khi người thay bỏ phiếu.`,
  nominees: "Số đối tượng trong danh sách",
  from: "Bỏ phiếu từ",
  note: "Ghi chú chuẩn bị",
};

/** Asks a member for a ballot of the round that is open, or says who goes on voting instead. */
export const ballotAsked = (
  session: Session,
  voter: Voter,
  link: string,
  deputy?: { readonly name: string },
): Mail => {
  const { title, bodyName, round, note, calledAt, opensAt, closesAt } = session;
  return sessionLetter(
    session,
    "ballot-asked",
    ballotMailId(session, voter.personId),
    voter,
    words.subject(shortDate(dayOf(closesAt)), title, round),
    [
      paragraph(words.ask(bodyName)),
      ...(round > 1 ? [paragraph(words.again)] : []),
      ...(deputy ? [paragraph(words.deputy(deputy.name))] : []),
      sessionFacts(session, [
        { label: words.nominees, value: String(candidatesOf(session, round).length) },
        ...(calledAt !== undefined && round === 1
          ? [{ label: words.from, value: dateAndTime(opensAt, "vi") }]
          : []),
        deadline(session),
        ...(note === "" ? [] : [{ label: words.note, value: note }]),
      ]),
      ...recusals(session, voter),
      toVote(link),
      ...beforeVoting,
    ],
  );
};
