import { formatAwardeeKinds, formatGrantPhrase, formatMerits } from "#functions/nominations/letters/grant.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Decision } from "#schemas/decision.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { SeasonKind } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";

/** The phrases of a decision that depend on when it was signed. */
type DecisionWording = {
  /** The laws and the Alliance's own rules, without the vote and the proposer. */
  readonly bases: readonly string[];
  /** `tặng Cờ thi đua … năm 2022` */
  readonly grant: string;
  /** The citation for awardees without a merit line of their own. */
  readonly merits: string;
  /** Articles 2 and 3 of a decision that grants awards. */
  readonly closingArticles: readonly string[];
  readonly recipients: readonly string[];
};

/**
 * Returns the wording of data formats 1 and 2. Verification composes those decisions again and compares the text, so
 * nothing here may change, not even a wrong citation.
 */
export const legacyWording = (decision: Decision, season: SeasonKind, day: LocalDate): DecisionWording => ({
  bases: legacyBases.filter((basis) => isInForce(basis, day)).map(({ text }) => text),
  grant: formatLegacyGrant(decision, season),
  merits:
    season === "ad-hoc" && decision.award !== "MEDAL_COOP"
      ? "đã lập thành tích xuất sắc đột xuất"
      : formatMerits(decision, season),
  closingArticles: [
    "Quyết định này có hiệu lực kể từ ngày ký. Tiền thưởng kèm theo được trích từ Quỹ Thi đua, khen thưởng của Liên minh Hợp tác xã Việt Nam.",
    `Trưởng Ban Tổ chức cán bộ, Chánh Văn phòng, thủ trưởng các đơn vị có liên quan và các ${formatAwardeeKinds(decision.awardees)} có tên tại Điều 1 chịu trách nhiệm thi hành Quyết định này.`,
  ],
  recipients: ["Như Điều 3", "Thường trực Liên minh HTXVN", "Lưu: VT, TCCB"],
});

const legacyTitles: Readonly<Partial<Record<AwardCode, string>>> = {
  FIGHTER_SECTOR: "Chiến sỹ thi đua ngành",
  FIGHTER_BASE: "Chiến sỹ thi đua cơ sở",
};

function formatLegacyGrant(decision: Decision, season: SeasonKind): string {
  const title = legacyTitles[decision.award];
  if (title === undefined) return formatGrantPhrase(decision, season);
  return `tặng danh hiệu “${title}”${season === "annual" ? ` năm ${decision.year}` : ""}`;
}

const citeDecree = (numberAndDate: string): string =>
  `Căn cứ Nghị định số ${numberAndDate} của Chính phủ quy định chi tiết thi hành một số điều của Luật Thi đua, khen thưởng`;

const legacyBases: readonly { from: string; until?: string; text: string }[] = [
  { from: "2004-07-01", text: "Căn cứ Luật Thi đua, khen thưởng" },
  {
    from: "2017-10-01",
    until: "2023-12-31",
    text: citeDecree("91/2017/NĐ-CP ngày 31 tháng 7 năm 2017"),
  },
  {
    from: "2024-01-01",
    until: "2025-06-30",
    text: citeDecree("98/2023/NĐ-CP ngày 31 tháng 12 năm 2023"),
  },
  { from: "2025-07-01", text: citeDecree("152/2025/NĐ-CP ngày 14 tháng 6 năm 2025") },
  {
    from: "2018-05-11",
    until: "2019-11-17",
    text: "Căn cứ Quyết định số 466/QĐ-LMHTXVN ngày 11 tháng 5 năm 2018 của Liên minh Hợp tác xã Việt Nam về việc ban hành Quy chế thi đua, khen thưởng của hệ thống Liên minh Hợp tác xã Việt Nam",
  },
  {
    from: "2019-11-18",
    text: "Căn cứ Quyết định số 429/QĐ-LMHTXVN ngày 18 tháng 11 năm 2019 của Liên minh Hợp tác xã Việt Nam về việc ban hành Quy chế Thi đua, Khen thưởng của hệ thống Liên minh Hợp tác xã Việt Nam",
  },
];
