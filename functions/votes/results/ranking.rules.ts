import { measureSupport, type Votes } from "#schemas/rules/votes/support.rules.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";

type Contender = Pick<Candidate, "nominationId" | "appraisedScore"> & {
  readonly support: number;
  /** The law in force gives this nominee preference in a tie. */
  readonly preferred: boolean;
};

const isPreferred = ({ workers }: Pick<Candidate, "workers">, { womenFirst }: VoteRule): boolean =>
  workers !== undefined && womenFirst !== undefined && workers.women * 100 >= womenFirst.percent * workers.all;

export type Standing = Pick<Candidate, "nominationId" | "appraisedScore" | "workers">;

export const toContender = (nominee: Standing, rule: VoteRule, votes: Votes): Contender => ({
  nominationId: nominee.nominationId,
  appraisedScore: rule.ties === "by-score" ? nominee.appraisedScore : undefined,
  support: measureSupport(rule, votes),
  preferred: isPreferred(nominee, rule),
});

/** The rank of a nominee who passed the threshold, and whether it wins one of the limited places. */
export type Placement = {
  readonly rank: number;
  readonly place: "taken" | "runner-up" | "tied" | "beyond";
  /** The legal preference was applied to a tie on support and score. */
  readonly byLaw: boolean;
};

/** In a bloc, the first `flags` of the places win a flag and the others a lesser award. */
type Quota = { readonly places: number; readonly flags: number };

const isAhead = (a: Contender, b: Contender): boolean =>
  a.support > b.support || (a.support === b.support && (a.appraisedScore ?? -1) > (b.appraisedScore ?? -1));

/**
 * Allocates places by support, then by appraised score. Nominees equal in both share a rank. If there are too few
 * places for all of them, those with the legal preference go first; any who still cannot be separated remain tied. A
 * frozen nominee gets a placement only if it wins a place outright. It drops out of a tie, which helps nobody who ranks
 * below it.
 */
export function allocatePlaces(
  contenders: readonly Contender[],
  quota: Quota,
  frozen: ReadonlySet<string> = new Set(),
): ReadonlyMap<string, Placement> {
  const placed = contenders.map((contender) => ({ contender, placement: rankContender(contender, contenders, quota) }));
  return new Map(
    placed.flatMap(({ contender, placement }): [string, Placement][] => {
      const { nominationId } = contender;
      const { place, rank } = placement;
      if (frozen.has(nominationId)) return place === "tied" || place === "beyond" ? [] : [[nominationId, placement]];
      if (place !== "tied") return [[nominationId, placement]];
      const rivals = placed.flatMap((other) =>
        other.placement.rank === rank && frozen.has(other.contender.nominationId) ? [] : other.contender,
      );
      return [[nominationId, rankContender(contender, rivals, quota)]];
    }),
  );
}

function rankContender(contender: Contender, contenders: readonly Contender[], quota: Quota): Placement {
  const aheadCount = contenders.filter((other) => isAhead(other, contender)).length;
  const equal = contenders.filter((other) => !isAhead(other, contender) && !isAhead(contender, other));
  const samePreference = equal.filter(({ preferred }) => preferred === contender.preferred);
  const byLaw = placeOutcome(aheadCount, equal.length, quota) === "tied" && samePreference.length < equal.length;
  const first = byLaw && !contender.preferred ? aheadCount + equal.length - samePreference.length : aheadCount;
  const place = placeOutcome(first, byLaw ? samePreference.length : equal.length, quota);
  return { rank: first + 1, place, byLaw };
}

/** Returns the placement of `tiedCount` equally ranked nominees that have `aheadCount` nominees ahead of them. */
function placeOutcome(aheadCount: number, tiedCount: number, { places, flags }: Quota): Placement["place"] {
  if (aheadCount + tiedCount <= flags) return "taken";
  if (aheadCount >= flags && aheadCount + tiedCount <= places) return "runner-up";
  return aheadCount < places ? "tied" : "beyond";
}
