import { isMovedNotice } from "#functions/nominations/dossier/notices.mails.ts";
import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import { notChosen } from "#functions/platform/messages/not-chosen.messages.ts";
import { type Mail, NoticeOutcome } from "#schemas/messaging/mail.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { DigestPart, DigestRow } from "./row-lists.mails.ts";
import { findButtonPath, isForReaderWithoutAccount, readSummary, tellsOfRevocation } from "./stored-notice.rules.ts";

const outcomeLabels: Readonly<Record<NoticeOutcome, string>> = {
  awarded: "được khen thưởng",
  "not-chosen": notChosen.vi.inSentence,
  rejected: "không được chấp thuận",
};

/** Orders held emails: awards, then other results, then the rest. */
export const sortNotices = (held: readonly Mail[]): Mail[] =>
  [...NoticeOutcome.options, undefined].flatMap((outcome) => held.filter(({ result }) => result?.outcome === outcome));

/** Of a request and its reminders, only the last is told. */
export const dropRepeatedRequests = (held: readonly Mail[]): Mail[] => [
  ...new Map(held.map((mail) => [mail.taskSubjectId ? `${mail.kind} ${mail.taskSubjectId}` : mail, mail])).values(),
];

/** Such as "3 được khen thưởng". A reviewer who also wrote a dossier hears of it twice, so this counts ids. */
export const listResultTotals = (held: readonly Mail[]): string[] =>
  NoticeOutcome.options.flatMap((outcome) => {
    const { size } = new Set(held.flatMap(({ result }) => (result?.outcome === outcome ? result.nominationIds : [])));
    return size === 0 ? [] : [`${size} ${outcomeLabels[outcome]}`];
  });

/** Further awards are rows among the other news, because a section never shrinks to nothing. */
const maxAwardSections = 5;

/** Lists each award with its people, and then the other news. After tasks, the email already has its one button. */
export function buildNoticeParts(
  notices: readonly Mail[],
  publicUrl: string,
  { followsTasks }: { readonly followsTasks: boolean },
): DigestPart[] {
  const titles = [...new Set(notices.flatMap(({ grant }) => grant?.title ?? []))].slice(0, maxAwardSections);
  const others = notices.filter(({ grant }) => !grant || !titles.includes(grant.title));
  const restUrl = notices.some(isForReaderWithoutAccount) ? undefined : publicUrl + routes.home();

  const heading: MailBlock = { kind: "heading", text: titles.length > 0 ? "Tin khác" : "Tin mới" };
  const news: DigestPart = {
    kind: "section",
    heading: followsTasks || titles.length > 0 ? [heading] : [],
    rows: others.map((notice) => buildNoticeRow(notice, publicUrl)),
    noun: "tin",
    restUrl,
  };
  if (titles.length === 0) return [news];

  const awards = titles.map((title): DigestPart => ({
    kind: "section",
    heading: [paragraph(title)],
    rows: notices.flatMap((notice) =>
      notice.grant?.title === title
        ? { ...buildNoticeRow(notice, publicUrl), name: notice.grant.awardee, detail: undefined }
        : [],
    ),
    noun: "trường hợp",
  }));
  const button: MailBlock = { kind: "wide-button", label: "Xem kết quả và tải bản in", url: publicUrl + routes.home() };
  return [{ kind: "heading", text: "Xin chúc mừng" }, ...awards, ...(followsTasks ? [] : [button]), news];
}

/** An escalation asks for work whose deadline somebody else has missed. */
export const buildRequestRow = (request: Mail, publicUrl: string): DigestRow => ({
  ...buildNoticeRow(request, publicUrl),
  isLate: request.kind === "escalated",
});

function buildNoticeRow(notice: Mail, publicUrl: string): DigestRow {
  const essentialList = findEssentialList(notice);
  // Delays share their kind with missed deadlines, and must not hide those.
  const ordinaryList = notice.id.startsWith("passed-on-") ? "delay" : notice.kind;
  return {
    list: essentialList ?? ordinaryList,
    name: notice.rowName ?? notice.subject,
    detail: readSummary(notice),
    names: notice.names,
    url: publicUrl + (findButtonPath(notice) ?? routes.home()),
    size: 1,
    hasNews: true,
    isEssential: essentialList !== undefined,
  };
}

function findEssentialList(notice: Mail): string | undefined {
  if (isMovedNotice(notice)) return "moved";
  if (isForReaderWithoutAccount(notice)) return "deputy";

  return tellsOfRevocation(notice) || notice.kind === "award-lost" ? "award-lost" : undefined;
}
