import type { Mail, MailKind } from "../../schemas/mail.ts";
import type { Person, Seat } from "../../schemas/registry.ts";
import type { SeatProposal } from "../../schemas/seat-change.ts";
import { type Block, letter } from "../platform/mails/letter.ts";
import { dateAndTime, longDate, shortDate } from "../../schemas/values/dates.ts";
import { registryWords } from "./show/registry.messages.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  hello: (name: string) => `Kính gửi ông/bà ${name},`,
  role: "Vai trò",
  organisation: "Đơn vị",
  from: "Người đang giữ",
  to: "Người nhận",
  reason: "Lý do",
  by: "Người đề nghị",
  until: "Hạn trả lời",
  since: "Từ ngày",
  proposed: {
    subject: (until: string, role: string) =>
      `Cần ý kiến, hạn ${until}: thay người giữ vai trò ${role}`,
    ask: (by: string) =>
      `${by} đề nghị thay người giữ vai trò dưới đây. Đây là vai trò quyết định, nên không ai thay được một mình: cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
    button: "Xem và trả lời",
    silence:
      "Trước khi có người đồng ý, không có gì thay đổi. Nếu không ai trả lời đến hết hạn, đề nghị tự hết hiệu lực. Nếu thấy đề nghị này bất thường, xin chọn “Không đồng ý” và gọi ngay số điện thoại ở cuối thư.",
  },
  added: {
    subject: (until: string, role: string) =>
      `Cần ý kiến, hạn ${until}: thêm người giữ vai trò ${role}`,
    ask: (by: string) =>
      `${by} đề nghị giao vai trò dưới đây cho thêm một người. Đây là vai trò quyết định hoặc có quyền bỏ phiếu, nên không ai giao được một mình: cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
  },
  record: {
    subject: (until: string, name: string) =>
      `Cần ý kiến trước ${until}: sửa tên, địa chỉ thư của ${name}`,
    ask: (by: string) =>
      `${by} đề nghị sửa tên hoặc địa chỉ thư của người giữ vai trò dưới đây. Người này ký, quyết định hoặc bỏ phiếu bằng thư gửi đến địa chỉ đó, nên cần thêm một người đồng ý; ông/bà là một trong những người có quyền trả lời. Xin gọi điện hỏi chính người được sửa trước khi đồng ý.`,
    from: "Đang ghi",
    to: "Sửa thành",
    refused: {
      subject: (name: string) => `Không được đồng ý: sửa thông tin của ${name}`,
      tell: (by: string) =>
        `${by} không đồng ý với đề nghị dưới đây của ông/bà. Thông tin trong danh bạ vẫn như cũ.`,
    },
  },
  lost: {
    subject: (until: string, name: string) =>
      `Cần ý kiến trước ${until}: gỡ khóa truy cập của ${name}`,
    ask: (name: string) =>
      `${name} báo mất khóa truy cập và xin gỡ mọi khóa đã đăng ký, để lại ký và trả lời được bằng đường dẫn trong thư. Cần một người thứ hai đồng ý; ông/bà là một trong những người có quyền trả lời. Xin gọi điện hỏi chính người đó trước khi đồng ý: kẻ chiếm được hộp thư cũng có thể gửi lời xin này.`,
    refused: {
      subject: "Không được đồng ý: gỡ khóa truy cập của ông/bà",
      tell: (by: string) =>
        `${by} không đồng ý gỡ các khóa truy cập của ông/bà, nên các khóa vẫn còn hiệu lực. Vai trò của ông/bà không thay đổi. Nếu đúng là ông/bà mất khóa, xin gọi điện cho người đó rồi gửi lời xin mới.`,
    },
  },
  passkeys: {
    added: {
      subject: "Đã thêm khóa truy cập cho ông/bà",
      tell: (name: string) =>
        `Khóa truy cập “${name}” vừa được thêm. Từ nay, khi ký quyết định hoặc đồng ý thay người giữ vai trò quyết định, ông/bà cần có khóa.`,
      wrong:
        "Nếu không phải ông/bà thêm khóa này, có người đang đọc thư của ông/bà. Xin gọi ngay số điện thoại ở cuối thư, rồi mở trang dưới đây và xin gỡ khóa: một người thứ hai đồng ý thì khóa được gỡ.",
      contest: "Không phải tôi: xin gỡ khóa",
    },
    first: {
      subject: (name: string) => `${name} vừa có khóa truy cập đầu tiên`,
      tell: (name: string) =>
        `Khóa truy cập đầu tiên của ${name} vừa được thêm. Xin gọi điện hỏi chính người đó trong ngày: nếu người đó không thêm, có người đang đọc thư của họ. Khi đó người đó xin gỡ khóa trên trang “Khóa truy cập của tôi”, và ông/bà nhận thư để đồng ý.`,
    },
    removed: {
      subject: "Đã gỡ khóa truy cập của ông/bà",
      tell: (name: string) =>
        `Khóa truy cập sau vừa được gỡ và không dùng được nữa: ${name}. Nếu không còn khóa nào, ông/bà ký và trả lời bằng đường dẫn trong thư như trước.`,
    },
  },
  refused: {
    subject: (role: string) => `Không được đồng ý: thay người giữ vai trò ${role}`,
    tell: (by: string) =>
      `${by} không đồng ý với đề nghị dưới đây của ông/bà. Người đang giữ vai trò vẫn tiếp tục; không có gì thay đổi.`,
  },
  left: {
    subject: (role: string) => `Ông/bà đã bàn giao vai trò ${role}`,
    tell: (next: string) =>
      `Từ hôm nay ${next} giữ vai trò dưới đây thay ông/bà. Việc đang chờ đã chuyển sang người nhận; các đường dẫn đã gửi cho ông/bà về việc đó hết dùng được.`,
    wrong:
      "Nếu ông/bà không biết việc này hoặc không đồng ý, xin gọi ngay số điện thoại ở cuối thư.",
  },
  came: {
    subject: (role: string) => `Ông/bà nhận vai trò ${role}`,
    tell: (before: string) =>
      `Từ hôm nay ông/bà giữ vai trò dưới đây, thay ${before}. Ông/bà đăng nhập và nhận thư bằng chính địa chỉ này. Về từng việc đang chờ, ông/bà nhận thư riêng.`,
    wrong: "Nếu đây là nhầm lẫn, xin gọi số điện thoại ở cuối thư.",
  },
};

const roleOf = ({ role }: Seat) => registryWords.vi.roleNames[role];

/** A mail about roles, to somebody who may have several of a kind. */
export const roleMail = (
  kind: MailKind,
  id: string,
  to: Person,
  subject: string,
  blocks: Block[],
): Mail => ({
  id: `${id}-${to.id}`.slice(0, 120),
  kind,
  to: { personId: to.id, name: to.name, email: to.email },
  subject: subject.slice(0, 200),
  ...letter([paragraph(words.hello(to.name)), ...blocks]),
  about: [],
});

const paragraph = (text: string): Block => ({ kind: "paragraph", text });

const seatRows = (seat: Seat, organisation: string) => [
  { label: words.role, value: roleOf(seat) },
  { label: words.organisation, value: organisation },
];

/** What a mail says of a proposal: its record, with the names that the registry has. */
export type ProposalFacts = {
  readonly proposal: SeatProposal;
  readonly organisation: string;
  /** Who holds the seat that changes hands. */
  readonly fromName?: string | undefined;
};

const proposalRows = ({ proposal, organisation, fromName }: ProposalFacts): Block => {
  const { corrects, to } = proposal;
  const before = corrects ? `${corrects.name}, ${corrects.email}` : fromName;
  const labels = corrects ? words.record : words;
  return {
    kind: "facts",
    rows: [
      ...seatRows(proposal.seat, organisation),
      ...(before === undefined ? [] : [{ label: labels.from, value: before }]),
      { label: labels.to, value: `${to.name}, ${to.email}` },
      { label: words.reason, value: proposal.reason },
      { label: words.by, value: proposal.by.name },
      { label: words.until, value: dateAndTime(proposal.expires, "vi") },
    ],
  };
};

/** Asks somebody whether a deciding seat may change hands. */
export const seatProposed = (facts: ProposalFacts, to: Person, link: string): Mail => {
  const { proposal } = facts;
  const { button, silence } = words.proposed;
  const { subject, ask } = proposal.from === undefined ? words.added : words.proposed;
  const until = shortDate(proposal.expires.slice(0, 10));
  const { by, corrects, removes, seat } = proposal;
  const [about, tell] = corrects
    ? [words.record.subject(until, corrects.name), words.record.ask(by.name)]
    : removes
      ? [words.lost.subject(until, by.name), words.lost.ask(by.name)]
      : [subject(until, roleOf(seat)), ask(by.name)];
  return roleMail("seat-proposed", `seat-proposed-${proposal.id}`, to, about, [
    paragraph(tell),
    proposalRows(facts),
    { kind: "button", label: button, url: link },
    paragraph(silence),
  ]);
};

/** Tells whoever proposed a change that somebody said no. */
export const seatRefused = (facts: ProposalFacts, to: Person, by: string): Mail => {
  const { proposal } = facts;
  const id = `seat-refused-${proposal.id}`;
  if (proposal.removes === "passkeys") {
    const { subject, tell } = words.lost.refused;
    return roleMail("seat-refused", id, to, subject, [paragraph(tell(by))]);
  }
  const { subject, tell } = proposal.corrects ? words.record.refused : words.refused;
  const what = proposal.corrects?.name ?? roleOf(proposal.seat);
  return roleMail("seat-refused", id, to, subject(what), [
    paragraph(tell(by)),
    proposalRows(facts),
  ]);
};

/** Tells somebody that a passkey was removed; `occasion` tells one time from another. */
export const passkeysRemoved = (to: Person, name: string, occasion: string): Mail => {
  const { subject, tell } = words.passkeys.removed;
  return roleMail("passkeys-changed", `passkeys-removed-${occasion}`, to, subject, [
    paragraph(tell(name)),
    paragraph(words.left.wrong),
  ]);
};

/** Tells somebody that a passkey was added, and how to have it removed when a thief did that. */
export const passkeyAdded = (
  to: Person,
  name: string,
  occasion: string,
  publicUrl: string,
): Mail => {
  const { subject, tell, wrong, contest } = words.passkeys.added;
  return roleMail("passkeys-changed", `passkeys-added-${occasion}`, to, subject, [
    paragraph(tell(name)),
    paragraph(wrong),
    { kind: "button", label: contest, url: `${publicUrl}/passkeys` },
  ]);
};

/** Tells an administrator, or who else watches, that somebody has a first passkey, whom a thief could lock out with it. */
export const firstPasskeyOf = (owner: Person, to: Person, occasion: string): Mail => {
  const { subject, tell } = words.passkeys.first;
  return roleMail("passkeys-changed", `passkeys-first-${occasion}`, to, subject(owner.name), [
    paragraph(tell(owner.name)),
  ]);
};

/** A seat that has passed from one person to the next; `occasion` tells one passing from another. */
type PassedFacts = {
  readonly seat: Seat;
  readonly organisation: string;
  readonly from: Person;
  readonly next: Person;
  readonly day: string;
  readonly occasion: string;
};

/** Tells both that a seat has passed: whoever left it, and whoever has it now. */
export const seatChanged = ({
  seat,
  organisation,
  from,
  next,
  day,
  occasion,
}: PassedFacts): Mail[] => {
  const facts: Block = {
    kind: "facts",
    rows: [...seatRows(seat, organisation), { label: words.since, value: longDate(day, "vi") }],
  };
  const tell = (
    to: Person,
    { subject, wrong }: typeof words.left | typeof words.came,
    said: string,
  ) =>
    roleMail("seat-changed", `seat-changed-${occasion}`, to, subject(roleOf(seat)), [
      paragraph(said),
      facts,
      paragraph(wrong),
    ]);
  return [
    tell(from, words.left, words.left.tell(`${next.name} (${next.email})`)),
    tell(next, words.came, words.came.tell(from.name)),
  ];
};
