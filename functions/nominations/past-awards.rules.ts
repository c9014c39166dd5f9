import { getAward, isAwardCode } from "../../schemas/catalogue/awards.ts";
import type { Language } from "../../schemas/primitives.ts";
import type { PastAward } from "../../schemas/registry.ts";
import { defineMessages } from "../platform/messages/catalogue.ts";

/** Returns an award's display name: from the catalogue, or as recorded for a historical award. */
export const awardTitle = (award: string, language: Language): string =>
  isAwardCode(award) ? getAward(award).name[language] : award;

/**
 * Formats an award history as a sentence: `Đã được tặng 2 lần: Bằng khen … (2021); … (2019).`
 * Revoked awards are not counted and are mentioned after it.
 */
export const formatAwardHistory = (
  awards: readonly Pick<PastAward, "award" | "revokedBy" | "year">[],
  language: Language,
): string => {
  const messages = historyMessages[language];
  const formatAward = ({ award, year }: Pick<PastAward, "award" | "year">) =>
    `${awardTitle(award, language)} (${year})`;
  const validAwards = awards.filter(({ revokedBy }) => revokedBy === undefined);
  const summary =
    validAwards.length === 0
      ? messages.none
      : messages.history(validAwards.length, validAwards.map(formatAward).join("; "));
  const revocations = awards.flatMap((award) =>
    award.revokedBy === undefined ? [] : messages.revoked(formatAward(award), award.revokedBy),
  );
  return [summary, ...revocations].join(" ");
};

const historyMessages = defineMessages({
  vi: {
    none: "Liên minh chưa ghi nhận khen thưởng nào.",
    revoked: (award: string, decision: string) =>
      `${award} đã bị thu hồi theo Quyết định số ${decision}, không được tính.`,
    history: (count: number, list: string) => `Đã được tặng ${count} lần: ${list}.`,
  },
  en: {
    none: "No award is on record.",
    revoked: (award: string, decision: string) =>
      `${award} was revoked by decision ${decision} and does not count.`,
    history: (count: number, list: string) =>
      `Awarded ${count} ${count === 1 ? "time" : "times"} before: ${list}.`,
  },
});
