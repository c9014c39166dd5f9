import type { Mail } from "../../schemas/mail.ts";
import type { Organisation, Person, RoleName } from "../../schemas/registry.ts";
import type { Block } from "../platform/mails/letter.ts";
import { longDate } from "../../schemas/values/dates.ts";
import { roleMail } from "./seat-changes.mails.ts";
import { registryWords } from "./show/registry.messages.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  role: "Vai trò",
  organisation: "Đơn vị",
  since: "Từ ngày",
  wrong: "Nếu đây là nhầm lẫn, xin gọi số điện thoại ở cuối thư.",
  button: "Vào Suy Tôn",
  given: {
    subject: (roles: string) => `Ông/bà nhận vai trò ${roles}`,
    tell: "Từ hôm nay ông/bà giữ vai trò dưới đây. Ông/bà đăng nhập và nhận thư bằng chính địa chỉ này: mỗi lần đăng nhập, một mã được gửi qua thư.",
    next: {
      officer: "Việc đầu tiên: đăng nhập và lập hồ sơ đề nghị khen thưởng cho đơn vị.",
      reviewer:
        "Việc đầu tiên: đăng nhập, thêm hợp tác xã của tỉnh và cán bộ lập hồ sơ của từng nơi. Khi có hồ sơ cần thẩm định, ông/bà nhận thư có đường dẫn.",
      other: "Lúc này chưa cần làm gì. Khi có việc, ông/bà nhận thư có đường dẫn.",
    },
  },
  corrected: {
    subject: "Danh bạ đã sửa tên hoặc địa chỉ thư của ông/bà",
    tell: "Danh bạ của Suy Tôn vừa được sửa như dưới đây. Vai trò của ông/bà không thay đổi.",
    moved:
      "Từ nay thư và mã đăng nhập chỉ đến địa chỉ mới. Các đường dẫn đã gửi đến địa chỉ cũ hết dùng được; đường dẫn mới về những việc đang chờ được gửi riêng.",
    before: "Trước đây",
    now: "Từ nay",
    by: "Người sửa",
    reason: "Lý do",
    wrong:
      "Nếu ông/bà không biết việc này hoặc thông tin mới không đúng, xin gọi ngay số điện thoại ở cuối thư.",
  },
};

/** Somebody who has just got roles at an organisation. */
type Given = {
  readonly roles: readonly RoleName[];
  readonly organisation: Organisation;
  readonly next: Person;
  readonly day: string;
  readonly publicUrl: string;
};

/** Tells somebody of new roles, which nobody left, and what to do first. */
export const rolesGiven = ({ roles, organisation, next, day, publicUrl }: Given): Mail => {
  const named = roles.map((role) => registryWords.vi.roleNames[role]).join("; ");
  const first = (["reviewer", "officer"] as const).find((role) => roles.includes(role));
  const id = `seat-given-${day}-${roles.join("-")}-${organisation.id}`.slice(0, 100);
  return roleMail("seat-changed", id, next, words.given.subject(named), [
    { kind: "paragraph", text: words.given.tell },
    {
      kind: "facts",
      rows: [
        { label: words.role, value: named },
        { label: words.organisation, value: organisation.name },
        { label: words.since, value: longDate(day, "vi") },
      ],
    },
    { kind: "paragraph", text: words.given.next[first ?? "other"] },
    { kind: "button", label: words.button, url: publicUrl },
    { kind: "paragraph", text: words.wrong },
  ]);
};

/** What the registry said of somebody, and says now; `occasion` tells one correction from another. */
type Corrected = {
  readonly was: Pick<Person, "email" | "name">;
  readonly now: Person;
  readonly by: string;
  readonly reason: string;
  readonly occasion: string;
};

/** Tells somebody that the record was corrected: at the address of before, and at a new one. */
export const recordCorrected = ({ was, now, by, reason, occasion }: Corrected): Mail[] => {
  const moved = was.email !== now.email;
  const { corrected } = words;
  const blocks: Block[] = [
    { kind: "paragraph", text: corrected.tell },
    {
      kind: "facts",
      rows: [
        { label: corrected.before, value: `${was.name}, ${was.email}` },
        { label: corrected.now, value: `${now.name}, ${now.email}` },
        { label: corrected.reason, value: reason },
        { label: corrected.by, value: by },
      ],
    },
    ...(moved ? [{ kind: "paragraph", text: corrected.moved } as const] : []),
    { kind: "paragraph", text: corrected.wrong },
  ];
  const addressed = { old: { ...now, email: was.email }, ...(moved && { new: now }) };
  return Object.entries(addressed).map(([which, to]) =>
    roleMail(
      "seat-changed",
      `record-corrected-${occasion}-${which}`,
      to,
      corrected.subject,
      blocks,
    ),
  );
};
