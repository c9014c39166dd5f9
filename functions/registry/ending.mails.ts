import type { Mail } from "../../schemas/mail.ts";
import type { LocalDate } from "../../schemas/primitives.ts";
import type { Person, Seat } from "../../schemas/registry.ts";
import type { Block } from "../platform/mails/letter.ts";
import { dateAndTime, longDate, shortDate } from "../../schemas/values/dates.ts";
import { type ProposalFacts, roleMail } from "./seat-changes.mails.ts";
import { registryWords } from "./show/registry.messages.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  role: "Vai trò",
  organisation: "Đơn vị",
  person: "Người thôi giữ vai trò",
  until: "Ngày cuối cùng",
  reason: "Lý do",
  by: "Người đề nghị",
  answerBy: "Hạn trả lời",
  proposed: {
    subject: (until: string, name: string) => `Cần ý kiến, hạn ${until}: ${name} thôi giữ vai trò`,
    ask: (by: string) =>
      `${by} đề nghị ghi rằng người dưới đây thôi giữ vai trò, và chưa có ai thay. Đây là vai trò quyết định hoặc có quyền bỏ phiếu, nên cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
    button: "Xem và trả lời",
    silence:
      "Trước khi có người đồng ý, không có gì thay đổi. Nếu không ai trả lời đến hết hạn, đề nghị tự hết hiệu lực.",
  },
  refused: {
    subject: (name: string) => `Không được đồng ý: ${name} thôi giữ vai trò`,
    tell: (by: string) =>
      `${by} không đồng ý với đề nghị dưới đây của ông/bà. Người đó vẫn giữ vai trò; không có gì thay đổi.`,
  },
  ended: {
    subject: (role: string) => `Ông/bà thôi giữ vai trò ${role}`,
    tell: "Sau ngày ghi dưới đây, ông/bà không giữ vai trò này nữa; các đường dẫn đã gửi cho ông/bà về việc đó hết dùng được. Những gì ông/bà đã làm vẫn giữ nguyên.",
    wrong:
      "Nếu ông/bà không biết việc này hoặc không đồng ý, xin gọi ngay số điện thoại ở cuối thư.",
  },
};

const paragraph = (text: string): Block => ({ kind: "paragraph", text });

/** Asks somebody whether a person leaves a seat that decides or votes, with nobody to follow. */
export const endingProposed = (facts: ProposalFacts, to: Person, url: string): Mail => {
  const { id, by, expires } = facts.proposal;
  const { subject, ask, button, silence } = words.proposed;
  const about = subject(shortDate(expires.slice(0, 10)), facts.proposal.to.name);
  return roleMail("seat-proposed", `seat-proposed-${id}`, to, about, [
    paragraph(ask(by.name)),
    rowsOf(facts),
    { kind: "button", label: button, url },
    paragraph(silence),
  ]);
};

/** Tells whoever proposed it that somebody said no. */
export const endingRefused = (facts: ProposalFacts, to: Person, by: string): Mail => {
  const { id, to: leaving } = facts.proposal;
  const { subject, tell } = words.refused;
  return roleMail("seat-refused", `seat-refused-${id}`, to, subject(leaving.name), [
    paragraph(tell(by)),
    rowsOf(facts),
  ]);
};

/** Tells somebody after which day a role is theirs no more. */
export const seatEnded = (seat: Seat, organisation: string, to: Person, until: LocalDate): Mail => {
  const { subject, tell, wrong } = words.ended;
  const role = registryWords.vi.roleNames[seat.role];
  const id = `seat-ended-${until}-${seat.role}-${seat.organisationId}`;
  return roleMail("seat-changed", id, to, subject(role), [
    paragraph(tell),
    {
      kind: "facts",
      rows: [
        { label: words.role, value: role },
        { label: words.organisation, value: organisation },
        { label: words.until, value: longDate(until, "vi") },
      ],
    },
    paragraph(wrong),
  ]);
};

const rowsOf = ({ proposal, organisation }: ProposalFacts): Block => ({
  kind: "facts",
  rows: [
    { label: words.role, value: registryWords.vi.roleNames[proposal.seat.role] },
    { label: words.organisation, value: organisation },
    { label: words.person, value: proposal.to.name },
    { label: words.until, value: longDate(proposal.ends ?? "", "vi") },
    { label: words.reason, value: proposal.reason },
    { label: words.by, value: proposal.by.name },
    { label: words.answerBy, value: dateAndTime(proposal.expires, "vi") },
  ],
});
