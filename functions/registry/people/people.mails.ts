import { buildRoleMail, messages as roleMessages } from "#functions/auth/role-email.mails.ts";
import type { MailBlock } from "#functions/platform/mails/mail-body.ts";
import { type Mail, newRoleMailPrefix } from "#schemas/messaging/mail.ts";
import type { Organisation, Person, RoleName } from "#schemas/registry/registry.ts";
import { isSameAddress } from "#schemas/rules/registry/address.rules.ts";
import { formatLongDate, formatShortDate } from "#schemas/values/dates.ts";
import { registryMessages } from "../registry.messages.ts";

/** Emails are sent in Vietnamese, because most recipients have not chosen a language. */
const messages = {
  role: "Vai trò",
  organisation: "Đơn vị",
  since: "Từ ngày",
  ifUnexpected: "Nếu đây là nhầm lẫn, xin gọi số điện thoại ở cuối thư.",
  assigned: {
    subject: (roles: string) => `Ông/bà nhận vai trò ${roles}`,
    intro: (day: string) =>
      `Từ ngày ${day}, ông/bà giữ vai trò dưới đây. Ông/bà đăng nhập và nhận thư bằng chính địa chỉ này: mỗi lần đăng nhập, một mã được gửi qua thư.`,
    next: {
      officer: "Việc đầu tiên: đăng nhập và lập hồ sơ đề nghị khen thưởng cho đơn vị.",
      reviewer:
        "Việc đầu tiên: đăng nhập và xem việc đang chờ. Nếu danh bạ còn thiếu, xin thêm hợp tác xã của tỉnh và cán bộ lập hồ sơ của từng nơi. Khi có hồ sơ cần thẩm định, ông/bà nhận thư có đường dẫn.",
      other: "Khi có việc, ông/bà nhận thư có đường dẫn.",
    },
  },
  corrected: {
    subject: "Danh bạ đã sửa tên hoặc địa chỉ thư của ông/bà",
    intro: "Danh bạ của Suy Tôn vừa được sửa như dưới đây. Vai trò của ông/bà không thay đổi.",
    moved:
      "Từ nay thư và mã đăng nhập chỉ đến địa chỉ mới. Các đường dẫn đã gửi đến địa chỉ cũ không còn dùng được; đường dẫn mới về những việc đang chờ được gửi riêng.",
    before: "Trước đây",
    now: "Từ nay",
    by: "Người sửa",
    reason: "Lý do",
    ifUnexpected:
      "Nếu ông/bà không biết việc này hoặc thông tin mới không đúng, xin gọi ngay số điện thoại ở cuối thư.",
  },
};

/** A person who has just been assigned roles at an organisation. */
type RolesAssignedInput = {
  readonly roles: readonly RoleName[];
  readonly organisation: Organisation;
  readonly next: Person;
  readonly day: string;
  readonly publicUrl: string;
};

/** Builds the email that tells a person about newly assigned roles and what to do first. */
export function rolesAssignedMail({
  roles,
  organisation,
  next,
  day,
  until,
  publicUrl,
}: RolesAssignedInput & { readonly until?: string | undefined }): Mail {
  const roleNames = roles.map((role) => registryMessages.vi.roleNames[role]).join("; ");
  const mainRole = (["reviewer", "officer"] as const).find((role) => roles.includes(role));
  const days = until === undefined ? day : `${day}-${until}`;
  const id = `${newRoleMailPrefix}${days}-${roles.join("-")}-${organisation.id}`.slice(0, 100);
  return buildRoleMail("seat-changed", id, next, messages.assigned.subject(roleNames), [
    { kind: "paragraph", text: messages.assigned.intro(formatShortDate(day)) },
    {
      kind: "facts",
      rows: [
        { label: messages.role, value: roleNames },
        { label: messages.organisation, value: organisation.name },
        { label: messages.since, value: formatLongDate(day, "vi") },
        ...(until === undefined ? [] : [{ label: "Làm thay đến hết", value: formatLongDate(until, "vi") }]),
      ],
    },
    { kind: "paragraph", text: messages.assigned.next[mainRole ?? "other"] },
    { kind: "button", label: roleMessages.openSite, url: publicUrl },
    { kind: "paragraph", text: messages.ifUnexpected },
  ]);
}

/** A change to a person's name or email address, from `was` to `now`. `occasion` is its idempotency key. */
export type PersonCorrection = {
  readonly was: Pick<Person, "email" | "name">;
  readonly now: Person;
  readonly by: string;
  readonly reason: string;
  readonly occasion: string;
};

/**
 * Builds the emails that report a corrected record: one to the current address, and one to the former address if it
 * changed.
 */
export function recordCorrectedMails({ was, now, by, reason, occasion }: PersonCorrection): Mail[] {
  const emailChanged = !isSameAddress(was.email, now.email);
  const { corrected } = messages;
  const blocks: MailBlock[] = [
    { kind: "paragraph", text: corrected.intro },
    {
      kind: "facts",
      rows: [
        { label: corrected.before, value: `${was.name}, ${was.email}` },
        { label: corrected.now, value: `${now.name}, ${now.email}` },
        { label: corrected.reason, value: reason },
        { label: corrected.by, value: by },
      ],
    },
    ...(emailChanged ? [{ kind: "paragraph", text: corrected.moved } as const] : []),
    { kind: "paragraph", text: corrected.ifUnexpected },
  ];
  const buildMail = (label: string, email: string) =>
    buildRoleMail(
      "seat-changed",
      `record-corrected-${occasion}-${label}`,
      { ...now, email },
      corrected.subject,
      blocks,
    );
  // Like a digest, this one shows whether the person can be reached at all.
  const current = { ...buildMail("new", now.email), about: [now.id] };
  return emailChanged ? [buildMail("old", was.email), current] : [current];
}
