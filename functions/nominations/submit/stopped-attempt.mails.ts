import { paragraph } from "#functions/platform/mails/mail-body.ts";
import { type Slot, slots } from "#schemas/catalogue/documents/slots.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { SubmitAttempt } from "#schemas/nominations/submit-attempt.ts";
import type { Instant } from "#schemas/primitives.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { buildNominationMail, nameDraftOrList, type NominationMailContext } from "../dossier/nomination.mails.ts";
import type { StopCause } from "./timely-attempt.rules.ts";

const causes: Readonly<Record<StopCause, string>> = {
  changed: "nội dung hoặc giấy tờ đã thay đổi sau đó",
  expired: "sau ba ngày vẫn có tệp chưa kiểm tra xong",
  obstacle: "có điều kiện nộp không còn đạt",
  refused: "có tệp không qua được kiểm tra",
  unfinished: "có giấy tờ mà các tệp đã chọn chưa tới đủ",
};

export type Stop = {
  readonly press: SubmitAttempt;
  readonly cause: StopCause;
  /** The papers that stopped it. */
  readonly papers: readonly Slot[];
  /** Set if the season closes before then. */
  readonly graceEndsAt: Instant | undefined;
  readonly listId?: string;
};

/** Builds the email that says why a submit attempt was not carried out. */
export function stoppedAttemptMail(context: NominationMailContext, stop: Stop): Mail {
  const { press, cause, papers, graceEndsAt, listId } = stop;
  const { id, name, noun, facts, url } = nameDraftOrList(context, listId);
  const grace =
    graceEndsAt === undefined
      ? ""
      : ` Sau hạn của đợt xét, nếu nội dung vẫn như lúc bấm nộp và không có tệp mới, bấm nộp lại chậm nhất ${formatDateTime(graceEndsAt, "vi")} vẫn được tính là đúng hạn.`;
  const named = papers.length > 0 ? ` Giấy tờ cần xem lại: ${papers.map((slot) => slots[slot].vi).join("; ")}.` : "";
  const occasion = `${Date.parse(press.at)}-${press.uploadIds.at(-1) ?? ""}`;
  return buildNominationMail(
    { ...context, nomination: { ...context.nomination, id } },
    "not-submitted",
    occasion,
    `Chưa nộp được: ${name}`,
    [
      paragraph(
        `${noun} dưới đây đã được bấm nộp lúc ${formatDateTime(press.at, "vi")}, nhưng chưa được nộp, vì ${causes[cause]}.${named} Xin mở xem rồi bấm nộp lại.${grace}`,
      ),
      facts,
      { kind: "button", label: "Mở để xem và nộp lại", url },
    ],
  );
}
