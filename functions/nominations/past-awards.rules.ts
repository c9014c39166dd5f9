import { awardOf, isAwardCode } from "../../schemas/catalogue/awards.ts";
import type { Language } from "../../schemas/primitives.ts";
import type { PastAward } from "../../schemas/registry.ts";
import { catalogue } from "../platform/messages/catalogue.ts";

/** An award as it is called: the catalogue's name, or the name of its time. */
export const awardTitle = (award: string, language: Language): string =>
  isAwardCode(award) ? awardOf(award).name[language] : award;

/**
 * `Đã được tặng 2 lần: Bằng khen … (2021); … (2019).`, or that none is on record. What was taken back
 * is not counted, and is told after it.
 */
export const historySentence = (
  awards: readonly Pick<PastAward, "award" | "revokedBy" | "year">[],
  language: Language,
): string => {
  const words = historyWords[language];
  const titled = ({ award, year }: Pick<PastAward, "award" | "year">) =>
    `${awardTitle(award, language)} (${year})`;
  const standing = awards.filter(({ revokedBy }) => revokedBy === undefined);
  const counted =
    standing.length === 0
      ? words.none
      : words.history(standing.length, standing.map(titled).join("; "));
  const takenBack = awards.flatMap((award) =>
    award.revokedBy === undefined ? [] : words.takenBack(titled(award), award.revokedBy),
  );
  return [counted, ...takenBack].join(" ");
};

const historyWords = catalogue({
  vi: {
    none: "Chưa có khen thưởng nào trong sổ.",
    takenBack: (award: string, decision: string) =>
      `${award} đã bị thu hồi theo Quyết định số ${decision}, không được tính.`,
    history: (count: number, list: string) => `Đã được tặng ${count} lần: ${list}.`,
  },
  en: {
    none: "No award is on record.",
    takenBack: (award: string, decision: string) =>
      `${award} was revoked by decision ${decision} and does not count.`,
    history: (count: number, list: string) =>
      `Awarded ${count} ${count === 1 ? "time" : "times"} before: ${list}.`,
  },
});
