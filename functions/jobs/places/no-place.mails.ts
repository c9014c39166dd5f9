import {
  buildNominationMail,
  formatDueDate,
  formatShortDueDate,
  nominationFactsBlock,
  type NominationMailContext,
  nominationPageButton,
  withoutDueDate,
} from "#functions/nominations/dossier/nomination.mails.ts";
import { describeLastChance } from "#functions/nominations/dossier/nomination.messages.ts";
import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Organisation } from "#schemas/registry/registry.ts";

type PlaceMailContext = NominationMailContext & { readonly unit: Organisation | undefined };

export function noPlaceMail(context: PlaceMailContext, groupName: string): Mail {
  const { nomination } = context;
  const subject = `Đã hết suất, không cần bổ sung hồ sơ: ${nomination.nominee.name}`;
  return buildNominationMail(context, "no-place", String(nomination.version), subject, [
    paragraph(
      `Hồ sơ dưới đây đã được trả lại để bổ sung, nhưng ${groupName} không còn suất nào cho hồ sơ này. Ông/bà không cần bổ sung, và hệ thống sẽ không nhắc nữa.`,
    ),
    paragraph(
      "Ông/bà vẫn nộp lại được, nhưng hồ sơ chỉ được bình xét nếu có thêm suất. Nếu có thêm suất khi hồ sơ còn chờ bổ sung, ông/bà sẽ nhận được thư báo và hạn mới.",
    ),
    ...buildLastChanceBlocks(context),
    nominationFactsBlock(withoutDueDate(context)),
    nominationPageButton(context, "Xem hồ sơ"),
  ]);
}

export function placeAddedMail(context: PlaceMailContext, groupName: string): Mail {
  const { nomination } = context;
  const subject = `Có thêm suất, cần bổ sung hồ sơ, hạn ${formatShortDueDate(nomination)}: ${nomination.nominee.name}`;
  return buildNominationMail(context, "place-added", String(nomination.version), subject, [
    paragraph(
      `${groupName} nay có suất để bình xét hồ sơ dưới đây. Xin ông/bà bổ sung và nộp lại, hạn mới là ${formatDueDate(nomination)}. Lý do trả lại có ở trang của hồ sơ.`,
    ),
    nominationFactsBlock(withoutDueDate(context)),
    nominationPageButton(context, "Mở hồ sơ để bổ sung"),
    ...buildLastChanceBlocks(context),
  ]);
}

function buildLastChanceBlocks({ nomination, unit }: PlaceMailContext): MailBlock[] {
  const lastChance = describeLastChance(nomination, unit, "vi");
  return lastChance === undefined ? [] : [paragraph(lastChance)];
}
