import type { PastAward } from "#schemas/registry/registry.ts";
import { parseCitation } from "#schemas/rules/award-standing.rules.ts";
import { verifyPathForCitation } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatOfficialDate } from "#schemas/values/dates.ts";

/**
 * Returns the formatted citation of the decision behind an award, with its verification path if this system issued it.
 */
export function describeAwardDecision({ citation = "", decidedHere }: Pick<PastAward, "citation" | "decidedHere">): {
  readonly cited: string;
  readonly path?: string;
} {
  const { number, date: day } = parseCitation(citation);
  if (day === undefined) return { cited: citation };
  const cited = `${number}, ${formatOfficialDate(day)}`;
  return decidedHere === true ? { cited, path: verifyPathForCitation(number, day) } : { cited };
}
