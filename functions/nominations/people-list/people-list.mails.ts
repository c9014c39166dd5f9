import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import {
  awardName,
  buildNominationMail,
  formatDueDate,
  hasRunningDeadline,
  nameDraftOrList,
  type NominationMailContext,
} from "../dossier/nomination.mails.ts";

const maxNames = 30;

function listNames(lead: string, members: readonly Nomination[]): MailBlock[] {
  const names = members.slice(0, maxNames).map(({ nominee }) => labelNominee(nominee));
  const rest = members.length > maxNames ? [`và ${members.length - maxNames} người khác`] : [];
  return members.length === 0 ? [] : [paragraph(lead), { kind: "list", items: [...names, ...rest] }];
}

type ListResult = { readonly listId: Id; readonly members: readonly Nomination[] };

function buildListMail(
  context: NominationMailContext,
  { kind, listId, subject }: { readonly kind: Mail["kind"]; readonly listId: Id; readonly subject: string },
  blocks: readonly MailBlock[],
): Mail {
  const { facts, url } = nameDraftOrList(context, listId);
  const button = { kind: "button", label: "Xem hồ sơ của từng người", url } as const;
  return {
    ...buildNominationMail(context, kind, "", `${subject}: ${awardName(context.nomination)}`, [
      ...blocks,
      facts,
      button,
    ]),
    id: `${kind}-${listId}-${context.to.id}`.slice(0, 120),
    about: [],
  };
}

/** Builds the one receipt of a list. The context's nomination is a submitted one, if there is any. */
export function listSubmittedMail(
  context: NominationMailContext,
  holder: string,
  { listId, members }: ListResult,
): Mail {
  const count = members.filter(({ dossierVersion }) => dossierVersion > 0).length;
  const left = members.filter(({ state }) => state === "draft");
  const subject = buildReceiptSubject(count, left.length);

  const { nomination } = context;
  const received = [
    `Hồ sơ của ${count} người trong danh sách đã được nộp và chuyển tới ${holder}.`,
    ...(hasRunningDeadline(nomination) ? [`Liên minh trả lời chậm nhất vào ${formatDueDate(nomination)}.`] : []),
    "Khi hồ sơ của ai có kết quả hoặc cần bổ sung, hệ thống sẽ gửi thư.",
  ];
  return buildListMail(context, { kind: count === 0 ? "not-submitted" : "submitted", listId, subject }, [
    ...(count === 0 ? [] : [paragraph(received.join(" "))]),
    ...listNames(`${left.length} hồ sơ chưa được nộp. Xin mở từng hồ sơ để xem lý do và nộp riêng:`, left),
  ]);
}

function buildReceiptSubject(submitted: number, left: number): string {
  if (submitted === 0) return "Danh sách chưa nộp được";
  if (left === 0) return "Đã nhận danh sách đề nghị";
  return `Đã nhận ${submitted} hồ sơ, còn ${left} hồ sơ chưa nộp được`;
}

export function listDiscardedMail(context: NominationMailContext, { listId, members }: ListResult): Mail {
  const kept = members.filter(
    ({ state, ending }) => state !== "closed" || ending === "decided" || ending === "proposed",
  );
  const count = members.filter(({ ending }) => ending === "withdrawn").length;
  return buildListMail(context, { kind: "withdrawn", listId, subject: "Đã hủy danh sách đề nghị" }, [
    paragraph(`Danh sách dưới đây đã được hủy, và ${count} hồ sơ đã được rút. Ông/bà có thể gửi danh sách khác.`),
    ...listNames(`${kept.length} hồ sơ không được rút cùng danh sách. Nếu cần, xin mở từng hồ sơ để rút riêng:`, kept),
  ]);
}
