import type { Mandate } from "../../schemas/ballots/ballot-box.ts";
import type { Mail, MailKind } from "../../schemas/mail.ts";
import type { Session, Voter } from "../../schemas/session.ts";
import { letter, type Block } from "../platform/mails/letter.ts";
import { dateAndTime } from "../../schemas/values/dates.ts";
import { candidatesOf } from "../../schemas/rules/rounds.rules.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  hello: (name: string) => `Kính gửi ông/bà ${name},`,
  session: "Phiên",
  body: "Đơn vị bình xét",
  deadline: "Hạn bỏ phiếu",
  recused: (names: string) => `Ông/bà không bỏ phiếu cho: ${names}, vì cùng đơn vị hoặc cùng tỉnh.`,
  vote: "Mở phiếu bầu",
  secret:
    "Đường dẫn này chỉ dành riêng cho ông/bà; không cần tài khoản. Phiếu được niêm phong: không ai biết ông/bà đã chọn gì, và không ai xem được kết quả trước khi đóng phiên.",
  silence:
    "Nếu không bỏ phiếu trước hạn, ông/bà được ghi là vắng mặt; người vắng mặt vẫn tính vào tổng số thành viên và không tính là đồng ý.",
};

/** Whoever a mail about a session goes to. */
export type SessionReader = Pick<Voter, "personId" | "name" | "email">;

/** That one of these went out tells whether a ballot was cast, so no list may name them. */
const secret = new Set<MailKind>(["ballot-receipt", "ballot-reminder", "mandate-ended"]);

/** A mail about a session, with its greeting. */
export const sessionLetter = (
  session: Pick<Session, "id">,
  kind: MailKind,
  id: string,
  to: SessionReader,
  subject: string,
  blocks: readonly Block[],
): Mail => ({
  id: mailId(id),
  kind,
  to: { personId: to.personId, name: to.name, email: to.email },
  subject: subject.slice(0, 200),
  ...letter([paragraph(words.hello(to.name)), ...blocks]),
  about: secret.has(kind) ? [] : [session.id],
});

/** An id as the records of mails can hold it; known before a mail exists, it tells whether it was sent. */
export const mailId = (id: string): string => id.slice(0, 120);

/** One paragraph of a mail. */
export const paragraph = (text: string): Block => ({ kind: "paragraph", text });

/** Which session a mail is about, and more facts. */
export const sessionFacts = (
  session: Pick<Session, "title" | "bodyName">,
  more: readonly { label: string; value: string }[] = [],
): Block => ({
  kind: "facts",
  rows: [
    { label: words.session, value: session.title },
    { label: words.body, value: session.bodyName },
    ...more,
  ],
});

/** Until when a session takes ballots, as one of its facts. */
export const deadline = ({ closesAt }: Pick<Session, "closesAt">) => ({
  label: words.deadline,
  value: dateAndTime(closesAt, "vi"),
});

/** On whom of the open round a voter may not vote; nothing where there is nobody. */
export const recusals = (
  session: Session,
  { recusedFrom }: Pick<Voter, "recusedFrom">,
  said: (names: string) => string = words.recused,
): Block[] => {
  const names = candidatesOf(session, session.round)
    .filter(({ nominationId }) => recusedFrom.includes(nominationId))
    .map(({ name }) => name);
  return names.length === 0 ? [] : [paragraph(said(names.join("; ")))];
};

/** The button that opens a ballot. */
export const toVote = (url: string): Block => ({ kind: "button", label: words.vote, url });

/** What every voter is told beside a link: that the ballot is secret, and what silence means. */
export const beforeVoting: readonly Block[] = [paragraph(words.secret), paragraph(words.silence)];

/** Whose ballot a mail speaks of: the reader's own, one that a deputy casts, or one cast for a member. */
export type BallotOf =
  | { readonly as: "own" }
  | { readonly as: "deputed" | "deputy"; readonly other: string };

/** A sentence about a ballot, as its reader has to do with it. */
export const said = (
  sentences: Readonly<Record<BallotOf["as"], (other: string) => string>>,
  of: BallotOf,
): Block => paragraph(sentences[of.as](of.as === "own" ? "" : of.other));

/** Somebody who is told of a member's ballot, with the mandate of whoever casts it as a deputy. */
type BallotReader = {
  readonly to: SessionReader;
  readonly of: BallotOf;
  readonly mandate?: Mandate;
};

/** Who is told of a member's ballot: the member, and the deputy who casts it, if there is one. */
export const ballotReaders = (voter: Voter, mandate: Mandate | undefined): BallotReader[] =>
  mandate
    ? [
        { to: voter, of: { as: "deputed", other: mandate.name } },
        { to: deputyOf(mandate), of: { as: "deputy", other: voter.name }, mandate },
      ]
    : [{ to: voter, of: { as: "own" } }];

/** A deputy as the reader of a mail. */
export const deputyOf = ({
  deputyId,
  name,
  email,
}: Pick<Mandate, "deputyId" | "name" | "email">): SessionReader => ({
  personId: deputyId,
  name,
  email,
});

/** The id of the mail that asks for a ballot, known before its link exists. */
export const ballotMailId = ({ id, round }: Pick<Session, "id" | "round">, personId: string) =>
  mailId(`ballot-asked-${id}-${round}-${personId}`);
