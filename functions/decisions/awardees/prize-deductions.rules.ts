import { type AwardCode, getAward, isAwardCode, nationalAwardCodes } from "#schemas/catalogue/awards.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Id } from "#schemas/primitives.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import type { NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";

/** The part of an awardee's prize that the list of another decision pays. */
export type PrizeDeduction = { readonly dong: number; readonly paidBy: NumberedDecision };

/** By nomination id. */
export type PrizeDeductions = ReadonlyMap<Id, PrizeDeduction>;

export const findPrizeDong = ({ legalTerms }: Decision, { nominee }: Awardee): number | undefined =>
  legalTerms?.prizeDong[nominee.kind];

/**
 * Of the titles that take the same time to earn, only the highest is paid (Nghị định 152/2025/NĐ-CP, Điều 49). A title
 * that follows several years of another is paid besides.
 */
export function isTitleOfOneYear(award: string): boolean {
  if (!isAwardCode(award)) return false;
  const { conferred, follows } = getAward(award);
  return conferred === "title" && follows === undefined;
}

/** Lists the titles of one year that a decision can give to one of these awardees. */
export const listRivalTitles = (awardees: readonly Awardee[]): AwardCode[] =>
  nationalAwardCodes.filter(
    (code) => isTitleOfOneYear(code) && awardees.some(({ nominee }) => getAward(code).for.includes(nominee.kind)),
  );

/** Lists the other decisions that give a nominee with this history a title for the same year, which she still holds. */
export const listRivalDecisionIds = ({ id, year }: Decision, history: readonly PastAward[]): Id[] =>
  history
    .filter((past) => past.year === year && past.revokedBy === undefined && isTitleOfOneYear(past.award))
    .flatMap(({ dossier }) => (dossier && dossier.decisionId !== id ? dossier.decisionId : []));

/** The earlier lists add up to their highest prize, so that is what the awardee has already been given. */
export function findPrizeDeduction(
  decision: Decision,
  awardee: Awardee,
  rivals: readonly NumberedDecision[],
): PrizeDeduction | undefined {
  const [highest] = rivals
    .filter((rival) => isPaidBefore(rival, decision))
    .map((paidBy) => ({ dong: findPrizeDong(paidBy, awardee) ?? 0, paidBy }))
    .toSorted((a, b) => b.dong - a.dong);
  const dong = Math.min(highest?.dong ?? 0, findPrizeDong(decision, awardee) ?? 0);
  return highest && dong > 0 ? { dong, paidBy: highest.paidBy } : undefined;
}

/** An office may file its numbers in any order, and a list that is out must not change, so publication comes first. */
function isPaidBefore(rival: NumberedDecision, { publishedAt, number }: Decision): boolean {
  if (rival.publishedAt === publishedAt) return number === undefined || rival.number < number;
  return publishedAt === undefined || (rival.publishedAt !== undefined && rival.publishedAt < publishedAt);
}
