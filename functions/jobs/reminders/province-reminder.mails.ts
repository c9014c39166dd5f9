import { buildNoticeMail } from "#functions/platform/mails/notice.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Person, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate } from "#schemas/values/dates.ts";

type Silence = {
  readonly season: Season;
  readonly province: string;
  readonly today: LocalDate;
  readonly publicUrl: string;
};

/** It names the day of the count, because a dossier may come before the daily email leaves. */
export function provinceReminderMail(id: string, to: Person, { season, province, today, publicUrl }: Silence): Mail {
  const [lastDay, countedOn] = [formatShortDate(season.closes), formatShortDate(today)];
  const mail = buildNoticeMail(to, {
    id,
    subject: `Nhắc: ${province} chưa có hồ sơ, hạn ${lastDay}: ${season.name}`,
    rowName: season.name,
    summary: `Hạn nộp ${lastDay}. Đến ngày ${countedOn}, ${province} chưa có hồ sơ nào đang xét. Xin nhắc các đơn vị.`,
    body: `Đợt xét “${season.name}” nhận hồ sơ đến hết ngày ${lastDay}. Đến ngày ${countedOn}, ${province} chưa có hồ sơ nào đang xét. Xin ông/bà nhắc các đơn vị muốn đề nghị khen thưởng. Nếu không có đơn vị nào, ông/bà không cần làm gì.`,
    button: { label: "Xem việc của ông/bà", url: `${publicUrl}${routes.home()}` },
  });
  return { ...mail, lastDay: { seasonId: season.id, closes: season.closes } };
}
