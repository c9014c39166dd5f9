import { formatAwardeeKinds, formatGrantPhrase, formatMerits } from "#functions/nominations/letters/grant.rules.ts";
import { prizeMessages } from "#functions/nominations/prize/prize.messages.ts";
import type { Decision } from "#schemas/decision.ts";
import type { LegalTerms } from "#schemas/law/legal-terms.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { SeasonKind } from "#schemas/registry/registry.ts";
import { legacyWording } from "./legacy-wording.rules.ts";
import { legalTermsOn } from "./legal-terms.rules.ts";

/**
 * Returns the phrases of a decision. A signed decision uses the legal terms stored at signing; one that has none was
 * signed under data format 1 or 2. A draft uses the terms in force on `day`.
 */
export function decisionWording(
  decision: Decision,
  season: SeasonKind,
  day: LocalDate,
): ReturnType<typeof legacyWording> {
  if (decision.approval && !decision.legalTerms) return legacyWording(decision, season, day);
  const legalTerms = decision.legalTerms ?? legalTermsOn(decision.award, day);
  const { bases } = legalTerms;
  const prizeArticles = formatPrizeArticles(decision, legalTerms);
  // An amendment has its own three articles.
  const lastArticle = decision.amends ? 3 : 2 + prizeArticles.length;
  const { awardees } = decision;
  const named = `${awardees.length > 1 ? "các " : ""}${formatAwardeeKinds(awardees)}`;
  return {
    bases,
    grant: formatGrantPhrase({ ...decision, legalTerms }, season),
    merits: formatMerits(decision, season),
    closingArticles: [
      ...prizeArticles,
      `Quyết định này có hiệu lực kể từ ngày ký. Trưởng Ban Tổ chức cán bộ, Chánh Văn phòng, thủ trưởng các đơn vị có liên quan và ${named} có tên tại Điều 1 chịu trách nhiệm thi hành Quyết định này.`,
    ],
    recipients: [`Như Điều ${lastArticle}`, "Thường trực Liên minh Hợp tác xã Việt Nam", "Lưu: VT, TCCB"],
  };
}

const fund = "Quỹ Thi đua, khen thưởng của Liên minh Hợp tác xã Việt Nam";
const kindNames = [
  ["collective", "tập thể"],
  ["individual", "cá nhân"],
] as const;

/**
 * Returns the article on prize money, or none if nobody is paid. It names amounts only if every one is known, so that
 * nobody appears to receive nothing.
 */
function formatPrizeArticles({ awardees }: Decision, terms: LegalTerms): string[] {
  const { prizeDong, unpaidKinds = [], paysHighestTitleOnly } = terms;
  const listed = kindNames.filter(([kind]) => awardees.some(({ nominee }) => nominee.kind === kind));
  const paid = listed.filter(([kind]) => !unpaidKinds.includes(kind));
  const [first] = paid;
  if (!first) return [];
  const amounts = paid.map(([kind, name]) => {
    const dong = prizeDong[kind];
    if (dong === undefined) return undefined;
    return `${formatDong(dong)}${awardees.length > 1 ? ` cho mỗi ${name}` : ""}`;
  });
  const prize = amounts.includes(undefined)
    ? `Tiền thưởng kèm theo${paid.length < listed.length ? ` cho ${first[1]}` : ""} được trích từ ${fund}.`
    : `Tiền thưởng kèm theo là ${amounts.join(" và ")}, trích từ ${fund}.`;
  return [paysHighestTitleOnly ? `${prize} ${prizeMessages.vi.highestTitleOnly}` : prize];
}

const formatDong = (dong: number): string => `${String(dong).replace(/\B(?=(?:\d{3})+$)/gu, ".")} đồng`;
