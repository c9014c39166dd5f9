import { paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findPause, type Pause } from "#schemas/rules/pauses.rules.ts";
import { getStageTitles } from "#schemas/rules/provincial.rules.ts";
import {
  buildNominationMail,
  formatDueDate,
  nominationFactsBlock,
  withoutDueDate,
  type NominationMailContext,
} from "../dossier/nomination.mails.ts";
import { pauseMessages } from "../turn/pause.messages.ts";

export const unfrozenSubject = ({ nomination }: NominationMailContext): string =>
  `Hồ sơ ${findPause(nomination) ? "chưa được" : "được"} xét tiếp: ${nomination.nominee.name}`;

/** A hold outranks every other pause, so its end can uncover one. */
export const describeRemainingPause = (pause: Pause): string =>
  `Việc khiến hồ sơ dưới đây tạm dừng đã kết thúc, nhưng hồ sơ chưa được xét tiếp vì lý do khác: “${pauseMessages.vi[pause]}”.`;

/** Tells an officer that a hold has ended, and whether they need to act. */
export function unfrozenOwnerMail(
  facts: NominationMailContext,
  { stage }: Pick<StageRecord, "stage">,
  occasion: string,
): Mail {
  const { nomination, publicUrl, note } = facts;
  return buildNominationMail(facts, "unfrozen", occasion, unfrozenSubject(facts), [
    paragraph(describeNextStep(facts, stage)),
    ...(note === undefined ? [] : [paragraph(note)]),
    nominationFactsBlock(nomination.state === "returned" ? facts : withoutDueDate(facts)),
    { kind: "button", label: "Xem hồ sơ", url: `${publicUrl}${routes.nomination(nomination.id)}` },
  ]);
}

function describeNextStep({ nomination }: NominationMailContext, stage: StageRecord["stage"]): string {
  const pause = findPause(nomination);
  if (pause === "no-place")
    return `Hồ sơ dưới đây hết tạm dừng. Hồ sơ đã hết suất nên ông/bà không cần bổ sung, nhưng vẫn nộp lại được đến hết ${formatDueDate(nomination)}.`;
  if (pause) return describeRemainingPause(pause);

  return nomination.state === "returned"
    ? `Hồ sơ dưới đây được xét tiếp và đang chờ ông/bà bổ sung, hạn nộp lại ${formatDueDate(nomination)}.`
    : `Hồ sơ dưới đây được xét tiếp ở bước “${getStageTitles(stage, nomination).title.vi}”. Ông/bà không cần làm gì; khi có kết quả hoặc cần bổ sung, hệ thống sẽ gửi thư.`;
}
