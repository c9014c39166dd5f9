import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Id } from "#schemas/primitives.ts";
import type { NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { findPrizeDeduction, findPrizeDong, type PrizeDeduction } from "./prize-deductions.rules.ts";

/** What a revocation takes back from one awardee: her prize, less what another title of that year still earns her. */
export type PrizeRecovery = {
  readonly name: string;
  /** As the revoked decision states it. */
  readonly prizeDong: number;
  readonly kept: PrizeDeduction | undefined;
};

/** Another title of an awardee for the same year. */
export type OtherTitle = { readonly decision: NumberedDecision; readonly nominationId: Id };

export const getRecoveredDong = ({ prizeDong, kept }: PrizeRecovery): number => prizeDong - (kept?.dong ?? 0);

/**
 * The lists have paid her the highest of her titles, in whichever order they came, and she keeps the highest that
 * remains. Only the titles that stood at the revocation count, so that no later act changes its sum.
 */
export function findPrizeRecovery(
  { original, revocation }: { readonly original: Decision; readonly revocation: Decision },
  awardee: Awardee,
  others: readonly OtherTitle[],
): Omit<PrizeRecovery, "name"> | undefined {
  const prizeDong = findPrizeDong(original, awardee);
  if (prizeDong === undefined) return undefined;

  const standing = others.filter((title) => !wasRevokedBefore(title, revocation)).map(({ decision }) => decision);
  const { publishedAt, number } = revocation;
  return { prizeDong, kept: findPrizeDeduction({ ...original, publishedAt, number }, awardee, standing) };
}

function wasRevokedBefore({ decision, nominationId }: OtherTitle, { date, number }: Decision): boolean {
  const revoked = decision.amendedBy?.find(
    ({ act, nominationIds }) => act === "revoke" && nominationIds.includes(nominationId),
  );
  if (!revoked) return false;
  if (date === undefined || number === undefined) return true;
  return revoked.date === date ? revoked.number < number : revoked.date < date;
}
