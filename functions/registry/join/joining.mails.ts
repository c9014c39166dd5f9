import { deadlinePhrase } from "#functions/platform/mails/deadline-phrase.rules.ts";
import { buildMail } from "#functions/platform/mails/envelope.mails.ts";
import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { JoinRecord } from "#schemas/registry/joining.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatLongDate } from "#schemas/values/dates.ts";

/** Emails are in Vietnamese, because most recipients have not chosen a language. */
const messages = {
  unit: "Hợp tác xã",
  number: "Mã số đăng ký",
  province: "Tỉnh, thành phố",
  asker: "Người đăng ký",
  phone: "Điện thoại",
  asked: {
    subject: (deadline: string, unit: string) => `Cần xác nhận, ${deadline}: ${unit} muốn dùng Suy Tôn`,
    body: "Hợp tác xã dưới đây chưa có trong danh bạ và tự đăng ký để nộp hồ sơ khen thưởng. Ông/bà được hỏi vì đang phụ trách tỉnh này. Địa chỉ thư của người đăng ký đã được kiểm tra; những điều còn lại do người đó tự khai, xin đối chiếu hoặc gọi điện hỏi.",
    late: "Đơn này đã quá hạn trả lời, nên người có quyền xác nhận thay cũng được hỏi.",
    button: "Xem và trả lời",
    silence:
      "Ông/bà có thể sửa tên, mã số, địa chỉ trước khi xác nhận, hoặc từ chối và ghi lý do. Trong lúc chờ, hợp tác xã soạn được hồ sơ nhưng chưa nộp được.",
  },
  confirmed: {
    subject: (unit: string) => `Đã xác nhận: ${unit}`,
    body: (unit: string) =>
      `${unit} đã có trong danh bạ, và ông/bà là cán bộ lập hồ sơ của đơn vị. Hồ sơ ông/bà đã soạn được giữ nguyên; từ bây giờ ông/bà nộp được.`,
    ownPledge: (year: number) =>
      `Đơn vị đã có bản giao ước thi đua năm ${year} của mình. Bản đó có hiệu lực; bản ông/bà ký trong lúc chờ không được dùng.`,
    button: "Mở hồ sơ của tôi",
  },
  refused: {
    subject: (unit: string) => `Chưa xác nhận được: ${unit}`,
    body: (by: string) => `${by} đã xem đơn đăng ký của ông/bà và chưa xác nhận. Lý do:`,
    next: "Hồ sơ ông/bà đã soạn vẫn được giữ. Xin sửa thông tin cho đúng rồi gửi lại đơn ở trang dưới đây, hoặc gọi số điện thoại ở cuối thư.",
    button: "Sửa và gửi lại",
  },
  another: {
    subject: (unit: string) => `${unit} có thêm cán bộ lập hồ sơ`,
    body: (name: string, email: string, by: string) =>
      `${name} (${email}) xin làm cán bộ lập hồ sơ của đơn vị ông/bà, và ${by} vừa xác nhận. Người này xem và sửa được mọi hồ sơ của đơn vị.`,
    wrong: "Nếu ông/bà không biết người này, xin gọi ngay số điện thoại ở cuối thư.",
  },
};

const buildJoiningMail = (
  to: Person,
  { id, kind, subject }: Pick<Mail, "id" | "kind" | "subject">,
  blocks: readonly MailBlock[],
): Mail => buildMail(to, { id: `${id}-${to.id}`, kind, subject, blocks });

/** A cooperative's request to join the registry, and the person who made it. */
type JoinRequestFacts = {
  readonly unit: Organisation;
  readonly joining: JoinRecord;
  readonly asker: Person;
};

/**
 * Builds the email that asks an approver to confirm a cooperative's join request. `occasion` makes the email id unique
 * per request.
 */
export function joinRequestMail(
  { unit, joining, asker }: JoinRequestFacts,
  to: Person,
  options: { readonly link: string; readonly occasion: string; readonly now: Instant },
): Mail {
  const { subject, body, late, button, silence } = messages.asked;
  const { registrationNumber, province, place } = unit;
  const rows = [
    { label: messages.unit, value: unit.name },
    { label: messages.number, value: registrationNumber ?? "" },
    { label: messages.province, value: [place, province].filter(Boolean).join(" – ") },
    { label: messages.asker, value: `${asker.name}, ${joining.position}, ${asker.email}` },
    { label: messages.phone, value: joining.phone ?? "" },
  ].filter(({ value }) => value !== "");
  const id = `unit-asked-${unit.id}-${joining.version}-${options.occasion}`;
  return buildJoiningMail(
    to,
    {
      id,
      kind: "unit-asked",
      subject: subject(deadlinePhrase(joining.due, options.now), unit.name),
    },
    [
      paragraph(body),
      ...(joining.due < options.now ? [paragraph(late)] : []),
      { kind: "facts", rows },
      { kind: "button", label: button, url: options.link },
      paragraph(silence),
    ],
  );
}

/**
 * Builds the email that notifies the requester of the answer to a join request. Returns undefined if it is unanswered.
 * In `ownPledgeYears`, the registered unit's own pledge stands instead of hers.
 */
export function joinAnsweredMail(
  { unit, joining, asker }: JoinRequestFacts,
  publicUrl: string,
  ownPledgeYears: readonly number[] = [],
): Mail | undefined {
  const { answer, version } = joining;
  if (!answer) return undefined;
  const head = { id: `unit-answered-${unit.id}-${version}`, kind: "unit-answered" } as const;
  if (answer.given === "confirmed") {
    const { subject, body, ownPledge, button } = messages.confirmed;
    return buildJoiningMail(asker, { ...head, subject: subject(unit.name) }, [
      paragraph(body(unit.name)),
      ...ownPledgeYears.map((year) => paragraph(ownPledge(year))),
      { kind: "button", label: button, url: `${publicUrl}${routes.nominations()}` },
    ]);
  }
  const { subject, body, next, button } = messages.refused;
  return buildJoiningMail(asker, { ...head, subject: subject(unit.name) }, [
    paragraph(body(`${answer.by.name}, ngày ${formatLongDate(toLocalDate(answer.at), "vi")},`)),
    paragraph(answer.reason ?? ""),
    paragraph(next),
    { kind: "button", label: button, url: `${publicUrl}${routes.nominations()}` },
  ]);
}

/** Builds the email that notifies a cooperative's officer that another officer has been added. */
export function officerJoinedMail({ unit, joining, asker }: JoinRequestFacts, to: Person, by: string): Mail {
  const { subject, body, wrong } = messages.another;
  const id = `officer-joined-${asker.id}-${joining.version}-${unit.id}`.slice(0, 80);
  return buildJoiningMail(to, { id, kind: "seat-changed", subject: subject(unit.name) }, [
    paragraph(body(asker.name, asker.email, by)),
    paragraph(wrong),
  ]);
}
