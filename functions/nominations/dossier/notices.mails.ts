import { buildNoticeMail, formatNoticeReason } from "#functions/platform/mails/notice.mails.ts";
import { voidedGrantMessages } from "#functions/platform/messages/voided-grant.messages.ts";
import { getAward, shortAwardName } from "#schemas/catalogue/awards.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { formatDateTime, toLocalDate } from "#schemas/values/dates.ts";
import { upperFirst } from "#schemas/values/letter-case.ts";
import { submittedListId } from "../people-list/people-list.rules.ts";
import { awardName, type NominationMailContext, buildDossierRow } from "./nomination.mails.ts";

/** `name` is the actor's, or for a move the new holder's. */
type Act = { readonly name: string; readonly at: Instant; readonly reason?: string | undefined };

type Context = Omit<NominationMailContext, "season">;

const formatTime = ({ at }: Act): string => `Lúc ${formatDateTime(at, "vi")}`;

const nameDossierOrList = (name: string, listId: string | undefined): string =>
  listId === undefined ? name : `hồ sơ trong danh sách có ${name}`;

const linkDossier = ({ nomination: { id }, publicUrl }: Context) => ({
  nominationId: id,
  button: { label: "Xem hồ sơ", url: publicUrl + routes.nomination(id) },
});

/** Another province's reviewer may no longer open the dossier. */
const linkHome = (publicUrl: string) => ({ label: "Xem việc của tôi", url: publicUrl + routes.home() });

/** It is sent at once, because the former writer may be typing. */
export const takenOverMail = (context: Context, act: Act): Mail =>
  buildNoticeMail(context.to, {
    ...linkDossier(context),
    id: `taken-over-${context.nomination.id}-${context.nomination.version}`,
    subject: `${act.name} đã nhận làm tiếp hồ sơ: ${context.nomination.nominee.name}`,
    rowName: context.nomination.nominee.name,
    summary: `${formatTime(act)}, ${act.name} nhận làm tiếp hồ sơ đề nghị ${awardName(context.nomination)} mà ông/bà đang lập. Những gì ông/bà đã lưu vẫn còn. Muốn sửa hoặc nộp, ông/bà cần nhận lại hồ sơ ở trang của hồ sơ.`,
    isUrgent: true,
  });

export const draftDiscardedMail = (context: Context, act: Act): Mail =>
  buildNoticeMail(context.to, {
    ...linkDossier(context),
    id: `discarded-${context.nomination.id}`,
    subject: `Hồ sơ chưa nộp đã bị bỏ: ${context.nomination.nominee.name}`,
    ...buildDossierRow(context.nomination, `${act.name} đã bỏ hồ sơ chưa nộp này.`),
    body: `${formatTime(act)}, ${act.name} đã bỏ hồ sơ đề nghị ${awardName(context.nomination)}. Nếu vẫn muốn đề nghị, ông/bà lập hồ sơ mới khi đợt xét còn nhận.`,
  });

export function grantVoidedMail(context: Context, entryId: string, act: Act): Mail {
  const { name, award } = awardStanding(context.nomination);
  return buildNoticeMail(context.to, {
    ...linkDossier(context),
    id: `voided-${entryId}`,
    kind: "award-lost",
    subject: `${voidedGrantMessages.vi.label} khen thưởng: ${name}`,
    rowName: name,
    summary: `${shortAwardName(award).vi} · ${voidedGrantMessages.vi.label}, vì ${act.name} đã từ chối hoặc rút lại.${formatNoticeReason(act.reason)}`,
    body: `${formatTime(act)}, ${act.name} đã từ chối hoặc rút lại việc ghi nhận ${getAward(award).name.vi}, nên khen thưởng này không được tính.${formatNoticeReason(act.reason)} Nếu có nhầm lẫn, xin liên hệ nơi đã trình khen thưởng để đính chính.`,
  });
}

/** The digest finds by this prefix the notices of a review that has come back. */
export const movedNoticePrefix = (subjectId: string): string => `moved-${subjectId}-`;

export const isMovedNotice = ({ id, kind }: Mail): boolean => kind === "notice" && id.startsWith("moved-");

/** The context has the moved nomination. A people list gets one notice, which cannot know how many of it move. */
export function reviewMovedMail({ nomination, to, publicUrl }: Context, act: Act): Mail {
  const { id, nominee, visit, wait } = nomination;
  const listId = submittedListId(nomination);
  const name = nameDossierOrList(nominee.name, listId);
  // The former holder may have no page on which to read the rest.
  const reason = formatNoticeReason(act.reason, Infinity);
  return buildNoticeMail(to, {
    id: `${movedNoticePrefix(listId ?? id)}${toLocalDate(act.at)}-${visit}-${wait?.extensions?.length ?? 0}`,
    subject: `Đã chuyển nơi khác thẩm định: ${name}, nay ở ${act.name}`,
    ...buildDossierRow(nomination, `Đã chuyển cho ${act.name} thẩm định.${reason}`),
    rowName: upperFirst(name),
    body: `${formatTime(act)}, hồ sơ đề nghị ${awardName(nomination)} được chuyển đi, nên không còn chờ ý kiến của ông/bà.${reason}`,
    button: linkHome(publicUrl),
  });
}

/** `listId` is given if a whole people list was discarded, which gets one notice. */
export function dossierWithdrawnMail({ nomination, to, publicUrl }: Context, listId: string | undefined): Mail {
  const { id, nominee, since } = nomination;
  const name = nameDossierOrList(nominee.name, listId);
  return buildNoticeMail(to, {
    id: `withdrawn-notice-${listId ?? id}`,
    subject: `Hồ sơ đã nộp nay được rút: ${name}`,
    ...buildDossierRow(nomination, "Hồ sơ đã nộp nay được rút."),
    rowName: upperFirst(name),
    body: `Lúc ${formatDateTime(since, "vi")}, hồ sơ đề nghị ${awardName(nomination)} được rút và đã kết thúc. Ông/bà không cần làm gì với hồ sơ đã rút.`,
    button: linkHome(publicUrl),
  });
}
