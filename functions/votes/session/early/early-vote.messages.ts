import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import type { EarlyVote } from "#schemas/votes/early-vote.ts";

export const earlyVoteMessages = defineMessages({
  vi: {
    title: "Bình xét khi chưa đủ hồ sơ",
    whenEntered: "Vào lúc kết quả này được ghi:",
    intakeEnds: (day: string) => `Đợt xét nhận hồ sơ đến hết ngày ${day}.`,
    typingEnds: (day: string) => `Liên minh HTX tỉnh được nhập hồ sơ giấy nộp đúng hạn đến hết ngày ${day}.`,
    rivals: (names: string) => `Hồ sơ đã nộp mà không có trong lần bình xét này: ${names}.`,
    more: "Có thể còn hồ sơ đã nộp khác không được nêu tên ở đây.",
    consent: "Tôi biết rằng các hồ sơ không có trong lần bình xét này có thể không còn suất",
    notInVote: (closes: string) => `Hồ sơ này không có trong phiên bỏ phiếu đóng lúc ${closes}.`,
    notInMeeting: (day: string) => `Hồ sơ này không có trong kết quả cuộc họp bình xét ngày ${day}.`,
    remainingOnly: "Hồ sơ chỉ có thể được chọn nếu sau đó vẫn còn suất.",
  },
  en: {
    title: "Not every dossier is in this vote",
    whenEntered: "When this result was entered:",
    intakeEnds: (day) => `The season takes dossiers until the end of ${day}.`,
    typingEnds: (day) => `The provincial alliance may enter papers that came in time until the end of ${day}.`,
    rivals: (names) => `Submitted, but not in this vote: ${names}.`,
    more: "There may be other submitted dossiers that are not named here.",
    consent: "I understand that dossiers which are not in this vote may find no place left",
    notInVote: (closes) => `This dossier is not in the vote that closes on ${closes}.`,
    notInMeeting: (day) => `This dossier is not in the result of the meeting of ${day}.`,
    remainingOnly: "It can win only a place that remains.",
  },
});

/** Says until when dossiers may come: from the units, and later from a province's office. */
export function describeIntake(intakeEnds: LocalDate, seasonCloses: LocalDate | undefined, language: Language): string {
  const messages = earlyVoteMessages[language];
  const closes = seasonCloses ?? intakeEnds;
  const typing = closes < intakeEnds ? ` ${messages.typingEnds(formatShortDate(intakeEnds))}` : "";
  return messages.intakeEnds(formatShortDate(closes)) + typing;
}

export function describeEarlyVote(
  { intakeEnds, seasonCloses, rivals, hasMore }: EarlyVote,
  language: Language,
): string[] {
  const messages = earlyVoteMessages[language];
  return [
    ...(intakeEnds === undefined ? [] : [describeIntake(intakeEnds, seasonCloses, language)]),
    ...(rivals.length === 0 ? [] : [messages.rivals(rivals.map(({ name }) => name).join("; "))]),
    ...(hasMore ? [messages.more] : []),
  ];
}
