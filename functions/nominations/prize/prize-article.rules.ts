import type { LegalTerms } from "#schemas/law/legal-terms.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { prizeMessages } from "./prize.messages.ts";

type Awardee = { readonly nominee: Pick<Nominee, "kind"> };
type PrizeTerms = Pick<LegalTerms, "paysHighestTitleOnly" | "prizeDong" | "unpaidKinds">;

const kindNames = [
  ["collective", "tập thể"],
  ["individual", "cá nhân"],
] as const;

/**
 * Returns the article on prize money, or none if nobody is paid. It names amounts only if every one is known, so that
 * nobody appears to receive nothing. Signed decisions are verified against this text, so it must not change.
 */
export function formatPrizeArticles(awardees: readonly Awardee[], terms: PrizeTerms, fund: string): string[] {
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
