import type { Joining } from "../../schemas/joining.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Organisation, Person } from "../../schemas/registry.ts";
import { type Block, letter } from "../platform/mails/letter.ts";
import { dayOf, longDate, shortDate } from "../../schemas/values/dates.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  hello: (name: string) => `Kính gửi ông/bà ${name},`,
  unit: "Hợp tác xã",
  number: "Mã số đăng ký",
  province: "Tỉnh, thành phố",
  asker: "Người đăng ký",
  phone: "Điện thoại",
  asked: {
    subject: (until: string, unit: string) =>
      `Cần xác nhận trước ${until}: ${unit} muốn dùng Suy Tôn`,
    tell: "Hợp tác xã dưới đây chưa có trong danh bạ và tự đăng ký để nộp hồ sơ khen thưởng. Ông/bà được hỏi vì đang phụ trách tỉnh này. Địa chỉ thư của người đăng ký đã được kiểm tra; những điều còn lại do người đó tự khai, xin đối chiếu hoặc gọi điện hỏi.",
    late: "Đơn này đã quá hạn trả lời, nên Ban Tổ chức cán bộ cũng được hỏi.",
    button: "Xem và trả lời",
    silence:
      "Ông/bà có thể sửa tên, mã số, địa chỉ trước khi xác nhận, hoặc từ chối và ghi lý do. Trong lúc chờ, hợp tác xã soạn được hồ sơ nhưng chưa nộp được.",
  },
  confirmed: {
    subject: (unit: string) => `Đã xác nhận: ${unit}`,
    tell: (unit: string) =>
      `${unit} đã có trong danh bạ, và ông/bà là cán bộ lập hồ sơ của đơn vị. Hồ sơ ông/bà đã soạn được giữ nguyên; từ bây giờ ông/bà nộp được.`,
    button: "Mở hồ sơ của tôi",
  },
  refused: {
    subject: (unit: string) => `Chưa xác nhận được: ${unit}`,
    tell: (by: string) => `${by} đã xem đơn đăng ký của ông/bà và chưa xác nhận. Lý do:`,
    next: "Hồ sơ ông/bà đã soạn vẫn được giữ. Xin sửa thông tin cho đúng rồi gửi lại đơn ở trang dưới đây, hoặc gọi số điện thoại ở cuối thư.",
    button: "Sửa và gửi lại",
  },
  another: {
    subject: (unit: string) => `${unit} có thêm cán bộ lập hồ sơ`,
    tell: (name: string, email: string, by: string) =>
      `${name} (${email}) xin làm cán bộ lập hồ sơ của đơn vị ông/bà, và ${by} vừa xác nhận. Người này xem và sửa được mọi hồ sơ của đơn vị.`,
    wrong: "Nếu ông/bà không biết người này, xin gọi ngay số điện thoại ở cuối thư.",
  },
};

const paragraph = (text: string): Block => ({ kind: "paragraph", text });

const mailTo = (
  to: Person,
  { id, kind, subject }: Pick<Mail, "id" | "kind" | "subject">,
  blocks: readonly Block[],
): Mail => ({
  id: `${id}-${to.id}`.slice(0, 120),
  kind,
  subject: subject.slice(0, 200),
  about: [],
  to: { personId: to.id, name: to.name, email: to.email },
  ...letter([paragraph(words.hello(to.name)), ...blocks]),
});

/** A cooperative that asked to be on record, and who asks. */
type Asking = {
  readonly unit: Organisation;
  readonly joining: Joining;
  readonly asker: Person;
};

/** Asks somebody who keeps the province; `occasion` tells one asking from the next. */
export const unitAsked = (
  { unit, joining, asker }: Asking,
  to: Person,
  how: { readonly link: string; readonly occasion: string; readonly late: boolean },
): Mail => {
  const { subject, tell, late, button, silence } = words.asked;
  const until = dayOf(joining.due);
  const { registrationNumber, province, place } = unit;
  const rows = [
    { label: words.unit, value: unit.name },
    { label: words.number, value: registrationNumber ?? "" },
    { label: words.province, value: [place, province].filter(Boolean).join(" – ") },
    { label: words.asker, value: `${asker.name}, ${joining.position}, ${asker.email}` },
    { label: words.phone, value: joining.phone ?? "" },
  ].filter(({ value }) => value !== "");
  const id = `unit-asked-${unit.id}-${joining.version}-${how.occasion}`;
  return mailTo(to, { id, kind: "unit-asked", subject: subject(shortDate(until), unit.name) }, [
    paragraph(tell),
    ...(how.late ? [paragraph(late)] : []),
    { kind: "facts", rows },
    { kind: "button", label: button, url: how.link },
    paragraph(silence),
  ]);
};

/** Tells whoever asked what was answered. */
export const unitAnswered = (
  { unit, joining, asker }: Asking,
  publicUrl: string,
): Mail | undefined => {
  const { answer, version } = joining;
  if (!answer) return undefined;
  const head = { id: `unit-answered-${unit.id}-${version}`, kind: "unit-answered" } as const;
  if (answer.given === "confirmed") {
    const { subject, tell, button } = words.confirmed;
    return mailTo(asker, { ...head, subject: subject(unit.name) }, [
      paragraph(tell(unit.name)),
      { kind: "button", label: button, url: `${publicUrl}/nominations` },
    ]);
  }
  const { subject, tell, next, button } = words.refused;
  return mailTo(asker, { ...head, subject: subject(unit.name) }, [
    paragraph(tell(`${answer.by.name}, ngày ${longDate(dayOf(answer.at), "vi")},`)),
    paragraph(answer.reason ?? ""),
    paragraph(next),
    { kind: "button", label: button, url: `${publicUrl}/nominations` },
  ]);
};

/** Tells somebody who nominates for a cooperative that another one does so now. */
export const officerJoined = ({ unit, joining, asker }: Asking, to: Person, by: string): Mail => {
  const { subject, tell, wrong } = words.another;
  const id = `officer-joined-${asker.id}-${joining.version}-${unit.id}`.slice(0, 80);
  return mailTo(to, { id, kind: "seat-changed", subject: subject(unit.name) }, [
    paragraph(tell(asker.name, asker.email, by)),
    paragraph(wrong),
  ]);
};
