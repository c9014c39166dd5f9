import { greet } from "#functions/platform/mails/envelope.mails.ts";
import { type MailBlock, renderMailBody } from "#functions/platform/mails/mail-body.ts";
import { abridgeList } from "#functions/platform/messages/long-list.messages.ts";
import { notChosen } from "#functions/platform/messages/not-chosen.messages.ts";
import { type Mail, type MailKind, NoticeOutcome } from "#schemas/messaging/mail.ts";
import { NominationEnding } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";

export type DailyDigestDetail = {
  /** Which held emails are quoted in full. `single`: the only one of its kind. */
  readonly quotes: "all" | "single" | "none";
  readonly hasWholeSummaries: boolean;
  readonly maxNames: number;
};

/** A digest takes the first of these with which it is short enough. */
export const dailyDigestDetails: readonly DailyDigestDetail[] = [
  { quotes: "all", hasWholeSummaries: true, maxNames: 10 },
  { quotes: "single", hasWholeSummaries: true, maxNames: 10 },
  { quotes: "none", hasWholeSummaries: true, maxNames: 10 },
  { quotes: "none", hasWholeSummaries: true, maxNames: 5 },
  ...[5, 3, 1].map((maxNames) => ({ quotes: "none", hasWholeSummaries: false, maxNames }) as const),
];

const outcomeLabels: Readonly<Record<NoticeOutcome, string>> = {
  awarded: "được khen thưởng",
  "not-chosen": notChosen.vi.inSentence,
  rejected: "không được chấp thuận",
};

/** Orders held emails: awards, then other results, then the rest. */
export const sortNotices = (held: readonly Mail[]): Mail[] =>
  [...NoticeOutcome.options, undefined].flatMap((outcome) => held.filter(({ result }) => result?.outcome === outcome));

/** "3 được khen thưởng, 1 không được chọn". A reviewer who also wrote a dossier hears of it twice, so this counts ids. */
export const formatResultTotals = (held: readonly Mail[]): string =>
  NoticeOutcome.options
    .flatMap((outcome) => {
      const { size } = new Set(held.flatMap(({ result }) => (result?.outcome === outcome ? result.nominationIds : [])));
      return size === 0 ? [] : [`${size} ${outcomeLabels[outcome]}`];
    })
    .join(", ");

/** Joins several awards into one email, and shortens the other emails as far as `detail` asks. */
export function summariseNotices(held: readonly Mail[], detail: DailyDigestDetail, publicUrl: string): readonly Mail[] {
  const first = held.find(({ grant }) => grant);
  const grants = held.flatMap(({ grant }) => grant ?? []);
  if (!first || grants.length === 1) return summariseByKind(held, detail, publicUrl);
  const body = renderMailBody([
    greet(first.to),
    { kind: "paragraph", text: "Xin chúc mừng! Các quyết định khen thưởng dưới đây đã được ban hành." },
    ...[...Map.groupBy(grants, ({ title }) => title)].flatMap(([title, ofAward]): MailBlock[] => [
      { kind: "paragraph", text: `${title}:` },
      {
        kind: "list",
        items: abridgeList(
          ofAward.map(({ awardee }) => awardee),
          "vi",
          detail.maxNames,
        ),
      },
    ]),
    { kind: "button", label: "Xem kết quả và tải bản in", url: publicUrl + routes.home() },
  ]);
  const others = summariseByKind(
    held.filter(({ grant }) => !grant),
    detail,
    publicUrl,
  );
  return [{ ...first, ...body, subject: "Đã có quyết định khen thưởng" }, ...others];
}

/** Replaces the held emails of each kind by one, with a count, the first names and a link. */
function summariseByKind(held: readonly Mail[], detail: DailyDigestDetail, publicUrl: string): readonly Mail[] {
  if (detail.quotes === "all") return held;
  return [...Map.groupBy(held, ({ kind }) => kind).values()].flatMap((mails) => {
    const [first] = mails;
    if (!first || (detail.quotes === "single" && mails.length === 1)) return mails;
    // Most subjects read "topic: name".
    const [topic = ""] = first.subject.split(": ");
    const isOneTopic = mails.every(({ subject }) => subject.startsWith(`${topic}: `));
    const lines = mails.map(({ subject, summary }) => {
      const name = isOneTopic ? subject.slice(`${topic}: `.length) : subject;
      const parts = summary?.split("\n", detail.hasWholeSummaries ? undefined : 1);
      return parts ? `${name}. ${parts.join(" ")}` : name;
    });

    const generalTopic = first.result ? "Kết quả khen thưởng" : "Thông báo";
    return {
      ...first,
      subject: `${isOneTopic ? topic : generalTopic} (${mails.length} tin)`,
      ...renderMailBody([
        greet(first.to),
        { kind: "list", items: abridgeList(lines, "vi", detail.maxNames) },
        ...buildButtons(first.kind, mails, detail, publicUrl),
      ]),
    };
  });
}

export const findButtonUrl = ({ text }: Mail, publicUrl: string): string | undefined =>
  text.split("\n").findLast((line) => line.startsWith(`${publicUrl}/`));

/** Leads to the emails' common page, or else to the list that holds their pages. */
function buildButtons(
  kind: MailKind,
  mails: readonly Mail[],
  { maxNames }: DailyDigestDetail,
  publicUrl: string,
): MailBlock[] {
  const urls = mails.map((mail) => findButtonUrl(mail, publicUrl));
  const commonUrl = new Set(urls).size === 1 ? urls[0] : undefined;

  // No page lists a province's decisions, so each keeps its own link.
  if (kind === "province-awarded")
    return mails.slice(0, maxNames).map(({ subject }, index) => ({
      kind: "button",
      label: `Xem kết quả: ${subject.split(": ")[0]}`,
      url: urls[index] ?? publicUrl,
    }));

  const opensResults = urls.some((url) => url?.startsWith(publicUrl + routes.sessions()));
  if (kind === "result-told" && opensResults)
    return [{ kind: "button", label: "Xem kết quả", url: commonUrl ?? publicUrl + routes.sessions() }];

  // A deputy has no account, and this page needs none.
  if (kind === "result-told")
    return [
      { kind: "button", label: "Kiểm tra phiếu bằng mã biên nhận", url: commonUrl ?? publicUrl + routes.receipts() },
    ];

  const isAboutOwnDossiers =
    NominationEnding.safeParse(kind).success && urls.some((url) => url?.startsWith(publicUrl + routes.nominations()));
  const otherList = kind === "session-announced" ? routes.sessions() : routes.home();
  const list = isAboutOwnDossiers ? routes.nominations() : otherList;
  return [{ kind: "button", label: "Xem đầy đủ", url: commonUrl ?? publicUrl + list }];
}
