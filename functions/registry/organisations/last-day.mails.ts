import { describeUnitEnd } from "#functions/nominations/dossier/nomination.messages.ts";
import { buildNoticeMail } from "#functions/platform/mails/notice.mails.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate } from "#schemas/values/dates.ts";

const messages = {
  entered: {
    subject: (unit: string) => `Danh bạ ghi đơn vị ngừng hoạt động: ${unit}`,
    lead: (unit: string, day: string) =>
      `${unit} vừa được ghi là ngừng hoạt động sau ngày ${day}. Xin ông/bà kiểm tra ngày này.`,
    goOn: "Hồ sơ đang xét vẫn được xét tiếp, và người xét được biết khi đơn vị đã ngừng hoạt động.",
  },
  cleared: {
    subject: (unit: string) => `Danh bạ ghi đơn vị vẫn hoạt động: ${unit}`,
    lead: (unit: string) => `Ngày hoạt động cuối cùng của ${unit} vừa được xóa khỏi danh bạ.`,
    goOn: "Các hồ sơ này tiếp tục như trước. Hồ sơ được trả lại vẫn cần bổ sung và nộp lại theo hạn cũ.",
  },
  dossiers: (names: string) => `Hồ sơ chưa có kết quả: ${names}.`,
  button: "Xem hồ sơ của đơn vị",
};

type LastDayFacts = {
  /** As it is stored by the edit. */
  readonly unit: Organisation;
  readonly dossiers: readonly Nomination[];
  readonly occasion: string;
  readonly publicUrl: string;
};

/** Tells an officer that her unit's last day was entered, moved or cleared while it has open dossiers. */
export function buildLastDayMail(to: Person, { unit, dossiers, occasion, publicUrl }: LastDayFacts): Mail {
  const { entered, cleared } = messages;
  const { name, until } = unit;
  const names = dossiers.map(({ nominee }) => nominee.name);
  const listed = messages.dossiers(abridgeNames(names, "vi"));
  const sentences =
    until === undefined
      ? [cleared.lead(name), listed, cleared.goOn]
      : [entered.lead(name, formatShortDate(until)), listed, entered.goOn, describeUnitEnd(unit, "vi")];

  const subject = (until === undefined ? cleared : entered).subject(name);
  return buildNoticeMail(to, {
    id: `unit-last-day-${occasion}`,
    subject,
    rowName: subject,
    summary: sentences.join(" "),
    button: { label: messages.button, url: publicUrl + routes.nominations() },
    isUrgent: true,
  });
}
