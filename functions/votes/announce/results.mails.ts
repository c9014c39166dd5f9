import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { Session } from "../../../schemas/session.ts";
import type { Block } from "../../platform/mails/letter.ts";
import { after, dayOf, longDate } from "../../../schemas/values/dates.ts";
import { finalResults, resultSentence } from "../results.rules.ts";
import { paragraph, sessionFacts, sessionLetter, type SessionReader } from "../session.mails.ts";
import { voteWords } from "../votes.messages.ts";

const words = {
  subject: (title: string) => `Đã có kết quả: ${title}`,
  tell: "Phiên bỏ phiếu đã đóng và đã kiểm phiếu. Kết quả đã được chuyển tới từng hồ sơ.",
  line: (name: string, outcome: string, why: string) => `${name}: ${outcome}. ${why}`,
  more: (count: number) => `và ${count} đối tượng khác, xem trên trang kết quả`,
  button: "Xem kết quả và biên bản",
  next: "Ông/bà không cần làm gì thêm. Biên bản có thể tải về từ trang kết quả để ký.",
  told: "Phiên bỏ phiếu mà ông/bà được mời tham gia đã đóng và đã kiểm phiếu. Kết quả như sau:",
  check:
    "Nếu đã bỏ phiếu, ông/bà có thể dùng mã biên nhận trong thư “Đã nhận phiếu của ông/bà” để tự kiểm tra rằng phiếu của mình được đếm đúng. Không cần đăng nhập.",
  checkButton: "Kiểm tra phiếu bằng mã biên nhận",
  again: (day: string) =>
    `Đường dẫn bỏ phiếu mới nhất mà ông/bà đã nhận nay mở trang kết quả đến hết ${day}. Ông/bà không cần làm gì thêm.`,
  cancelled: {
    subject: (title: string) => `Đã hủy phiên bỏ phiếu: ${title}`,
    tell: "Phiên bỏ phiếu này đã được hủy trước khi kiểm phiếu.",
    reason: "Lý do",
    kept: "Không phiếu nào được mở, và khóa mở phiếu đã được xóa, nên không ai biết được ai đã chọn gì. Các đề nghị trở lại danh sách chờ, để bỏ phiếu trong một phiên sau.",
    next: "Ông/bà không cần làm gì thêm. Nếu có phiên mới, ông/bà sẽ nhận thư mới.",
    see: "Xem phiên",
  },
};

/** Tells whoever opened a session how it came out. */
export const sessionAnnounced = (session: Session, to: SessionReader, publicUrl: string): Mail => ({
  ...sessionLetter(
    session,
    "session-announced",
    `session-announced-${session.id}-${to.personId}`,
    to,
    words.subject(session.title),
    [
      paragraph(words.tell),
      sessionFacts(session),
      linesOf(session),
      { kind: "button", label: words.button, url: `${publicUrl}/sessions/${session.id}` },
      paragraph(words.next),
    ],
  ),
  mayWait: true,
});

/**
 * Tells whoever was asked for a ballot how the session came out, and how to check the own ballot. It
 * makes no new link: that would void the one which opens the result already.
 */
export const resultTold = (session: Session, to: SessionReader, publicUrl: string): Mail => {
  const linksWork = after(session.closesAt, sessionRules.linkDaysAfterClosing * 86_400);
  const url = `${publicUrl}/receipts?session=${session.id}`;
  const mail = sessionLetter(
    session,
    "result-told",
    `result-told-${session.id}-${to.personId}`,
    to,
    words.subject(session.title),
    [
      paragraph(words.told),
      sessionFacts(session),
      linesOf(session),
      paragraph(words.check),
      { kind: "button", label: words.checkButton, url },
      paragraph(words.again(longDate(dayOf(linksWork), "vi"))),
    ],
  );
  return { ...mail, mayWait: true };
};

const mostLines = 60;

const linesOf = (session: Session): Block => {
  const results = finalResults(session);
  const rest = results.length - mostLines;
  const lines = results
    .slice(0, mostLines)
    .map((result) =>
      words.line(
        result.name,
        voteWords.vi.outcomes[result.outcome],
        resultSentence(result, session.results.length, "vi"),
      ),
    );
  return { kind: "list", items: rest > 0 ? [...lines, words.more(rest)] : lines };
};

/** Tells a member, or the desk, that a session has ended without a count. */
export const sessionCancelled = (session: Session, to: SessionReader, publicUrl: string): Mail => {
  const { subject, tell, reason, kept, next, see } = words.cancelled;
  return sessionLetter(
    session,
    "session-cancelled",
    `session-cancelled-${session.id}-${to.personId}`,
    to,
    subject(session.title),
    [
      paragraph(tell),
      sessionFacts(session, [{ label: reason, value: session.cancelled?.reason ?? "" }]),
      paragraph(kept),
      paragraph(next),
      { kind: "button", label: see, url: `${publicUrl}/sessions/${session.id}` },
    ],
  );
};
