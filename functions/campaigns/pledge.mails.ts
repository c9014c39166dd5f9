import type { Mail } from "../../schemas/mail.ts";
import type { CampaignYear } from "../../schemas/pledge.ts";
import type { Person } from "../../schemas/registry.ts";
import { type Block, letter } from "../platform/mails/letter.ts";
import { longDate, shortDate } from "../../schemas/values/dates.ts";

/** Mails go out in Vietnamese: most readers have chosen no language. */
const words = {
  hello: (name: string) => `Kính gửi ông/bà ${name},`,
  campaign: "Phong trào",
  unit: "Đơn vị",
  until: "Hạn đăng ký",
  asked: {
    subject: (year: number, until: string, unit: string) =>
      `Đăng ký thi đua năm ${year} trước ${until}: ${unit}`,
    again: "Nhắc: ",
    tell: "Liên minh Hợp tác xã Việt Nam đã mở đăng ký thi đua. Xin mở đường dẫn, chọn danh hiệu phấn đấu, ghi vài chỉ tiêu và ký giao ước thi đua của đơn vị. Làm trên điện thoại được, không cần tài khoản.",
    button: "Đăng ký và ký giao ước",
    change: "Đến hết hạn, ông/bà sửa lại được bằng chính đường dẫn này.",
    silence:
      "Đơn vị chưa ký giao ước khi hết hạn thì không được đề nghị cờ thi đua và danh hiệu thi đua của năm.",
    passOn: (site: string) =>
      `Xin báo cho các hợp tác xã trong tỉnh: vào ${site}, đăng nhập, rồi bấm “Đăng ký thi đua” ở đầu trang.`,
  },
  admitted: {
    subject: (year: number, unit: string) => `Được đăng ký thi đua năm ${year} muộn: ${unit}`,
    tell: "Ban Tổ chức cán bộ cho đơn vị của ông/bà đăng ký thi đua sau hạn. Xin mở trang dưới đây, đăng nhập bằng mã gửi qua thư, rồi ký giao ước. Ký xong, đơn vị đề nghị được danh hiệu của năm.",
    reason: "Lý do",
    button: "Đăng ký và ký giao ước",
  },
};

const paragraph = (text: string): Block => ({ kind: "paragraph", text });

/** By its name one asking is told from the next; `again`: there was one before. */
export type Occasion = { readonly name: string; readonly again: boolean };

/** The unit that is asked, and the person who is asked for it. */
type Asking = {
  readonly unit: { readonly id: string; readonly name: string };
  readonly to: Person;
  readonly link: string;
  readonly publicUrl: string;
  readonly occasion: Occasion;
};

/** Asks an alliance to register and pledge, and to tell its cooperatives. */
export const pledgeAsked = (
  { id, name, year, until }: CampaignYear,
  { unit, to, link, publicUrl, occasion }: Asking,
): Mail => {
  const { subject, again, tell, button, change, silence, passOn } = words.asked;
  const title = subject(year, shortDate(until), unit.name);
  const rows = [...aboutUnit(name, unit), { label: words.until, value: longDate(until, "vi") }];
  return {
    id: `pledge-asked-${id}-${occasion.name}-${to.id}`.slice(0, 120),
    kind: "pledge-asked",
    to: { personId: to.id, name: to.name, email: to.email },
    subject: (occasion.again ? again + title : title).slice(0, 200),
    about: [],
    ...letter([
      paragraph(words.hello(to.name)),
      paragraph(tell),
      { kind: "facts", rows },
      { kind: "button", label: button, url: link },
      paragraph(change),
      paragraph(silence),
      paragraph(passOn(new URL(publicUrl).host)),
    ]),
  };
};

/** Tells whoever signs for a unit that it may register late. */
export const admittedLate = (
  { id, name, year }: CampaignYear,
  {
    unit,
    to,
    url,
    reason,
  }: Pick<Asking, "to" | "unit"> & Readonly<Record<"reason" | "url", string>>,
): Mail => {
  const { subject, tell, reason: why, button } = words.admitted;
  return {
    id: `pledge-admitted-${id}-${to.id}-${unit.id}`.slice(0, 120),
    kind: "pledge-admitted",
    to: { personId: to.id, name: to.name, email: to.email },
    subject: subject(year, unit.name).slice(0, 200),
    about: [],
    ...letter([
      paragraph(words.hello(to.name)),
      paragraph(tell),
      { kind: "facts", rows: [...aboutUnit(name, unit), { label: why, value: reason }] },
      { kind: "button", label: button, url },
    ]),
  };
};

const aboutUnit = (campaign: string, unit: Asking["unit"]) => [
  { label: words.campaign, value: campaign },
  { label: words.unit, value: unit.name },
];
