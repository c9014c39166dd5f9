import type { Link } from "../../schemas/link.ts";
import { linkPlace, type Mail } from "../../schemas/mail.ts";
import type { Person } from "../../schemas/registry.ts";
import { letter } from "../platform/mails/letter.ts";
import { dayOf, shortDate } from "../../schemas/values/dates.ts";

/** Brings a new link that lets its reader do what an old one did. */
export const linkReplaced = (
  { hash: _hash, issuedAt, void: _void, stamp: _stamp, ...link }: Link,
  person: Person | undefined,
  publicUrl: string,
): Mail => ({
  // Once, however many old ones led to the same.
  id: `link-replaced-${link.purpose}-${link.subjectId}-${link.occasion}-${link.personId}`,
  kind: "reminder",
  to: { personId: link.personId, name: person?.name ?? "", email: link.email },
  subject: "Đường dẫn mới thay đường dẫn cũ",
  ...letter([
    { kind: "paragraph", text: person ? `Kính gửi ông/bà ${person.name},` : "Kính gửi ông/bà," },
    {
      kind: "paragraph",
      text: `Đường dẫn trong thư ngày ${shortDate(dayOf(issuedAt))} đã được thay để bảo đảm an toàn. Những gì đã ghi nhận vẫn giữ nguyên. Mời ông/bà làm tiếp tại đây:`,
    },
    {
      kind: "button",
      label: "Mở bằng đường dẫn mới",
      url: `${publicUrl}/${link.purpose}/${linkPlace}`,
    },
  ]),
  about: [],
  link,
});
