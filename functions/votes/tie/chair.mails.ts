import type { Mail } from "../../../schemas/mail.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Person } from "../../../schemas/registry.ts";
import type { Session } from "../../../schemas/session.ts";
import { dateAndTime, dayOf, shortDate } from "../../../schemas/values/dates.ts";
import { lastTie } from "../results.rules.ts";
import { mailId, paragraph, sessionFacts, sessionLetter } from "../session.mails.ts";

const words = {
  subject: (due: string, title: string) => `Cần chủ tọa quyết định, hạn ${due}: ${title}`,
  again: (due: string, title: string) => `Nhắc: cần chủ tọa quyết định, hạn ${due}: ${title}`,
  tell: (places: number) =>
    places === 1
      ? "Sau vòng bỏ phiếu cuối cùng, các đối tượng dưới đây vẫn bằng phiếu, và bằng điểm thẩm định nếu có, ở vị trí cuối cùng, mà chỉ còn một chỗ."
      : `Sau vòng bỏ phiếu cuối cùng, các đối tượng dưới đây vẫn bằng phiếu, và bằng điểm thẩm định nếu có, ở vị trí cuối cùng, mà chỉ còn ${places} chỗ.`,
  why: "Ông/bà được mời quyết định và ghi lý do, với tư cách chủ tọa phiên, hoặc thay chủ tọa khi chủ tọa cùng đơn vị, cùng tỉnh với một đối tượng. Quyết định được ghi vào biên bản và hồ sơ của từng đối tượng.",
  line: (name: string, agree: number, basis: number) => `${name}: ${agree}/${basis} đồng ý`,
  deadline: "Quyết định trước",
  button: "Xem và quyết định",
  link: "Đường dẫn này chỉ dành riêng cho ông/bà; không cần tài khoản.",
  silence:
    "Nếu không có quyết định trong thời hạn, sẽ có thư nhắc; sau lần nhắc cuối, các hồ sơ này được giữ lại cho phiên sau.",
};

/** Asks the chair of a session to settle the tie that its last round left. */
export const chairAsked = (
  session: Session,
  chair: Person,
  { asked, due }: { readonly asked: number; readonly due: Instant },
  link: string,
): Mail => {
  const tie = lastTie(session);
  const until = shortDate(dayOf(due));
  return sessionLetter(
    session,
    "chair-asked",
    mailId(`chair-asked-${session.id}-${asked}-${chair.id}`),
    { personId: chair.id, name: chair.name, email: chair.email },
    asked === 1 ? words.subject(until, session.title) : words.again(until, session.title),
    [
      paragraph(words.tell(tie?.places ?? 0)),
      {
        kind: "list",
        items: tie?.tied.map(({ name, agree, basis }) => words.line(name, agree, basis)) ?? [],
      },
      paragraph(words.why),
      sessionFacts(session, [{ label: words.deadline, value: dateAndTime(due, "vi") }]),
      { kind: "button", label: words.button, url: link },
      paragraph(words.link),
      paragraph(words.silence),
    ],
  );
};
