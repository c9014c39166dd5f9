import { buildMail } from "#functions/platform/mails/envelope.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { ApiKey } from "#schemas/auth/api-key.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";

export function apiKeyMadeMail(to: Person, key: ApiKey, publicUrl: string): Mail {
  const rights = key.maySubmit ? "đọc dữ liệu, lập và nộp hồ sơ" : "đọc dữ liệu";
  const lastDay = formatShortDate(toLocalDate(key.expires));
  return buildMail(to, {
    id: `api-key-${key.id}`,
    kind: "api-key-made",
    subject: `Khóa API mới: ${key.name}`,
    blocks: [
      paragraph(
        `Tài khoản của ông/bà vừa tạo khóa API “${key.name}”. Phần mềm có khóa này ${rights} thay ông/bà được đến ngày ${lastDay}.`,
      ),
      paragraph("Nếu không phải ông/bà tạo, xin thu hồi khóa ngay và báo người quản trị."),
      { kind: "button", label: "Xem các khóa API", url: `${publicUrl}${routes.apiKeys()}` },
    ],
  });
}
