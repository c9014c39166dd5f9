import type { PlacePool } from "#schemas/rules/votes/rounds.rules.ts";
import type { Candidate, CandidateResult, Session } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import type { Placement } from "./ranking.rules.ts";
import { isFailedBySilence, type VoteCount } from "./thresholds.rules.ts";

export type Verdict = Pick<CandidateResult, "outcome" | "why">;

/** What keeps nominees from being decided by their votes. */
export type Exclusions = {
  readonly gone: ReadonlySet<string>;
  readonly frozen: ReadonlySet<string>;
  readonly damaged: boolean;
};

/** Returns the verdict for cases that do not depend on the votes, or undefined if the votes decide. */
export function preliminaryVerdict(
  { nominationId }: Candidate,
  { members, recused }: VoteCount,
  { gone, frozen, damaged }: Exclusions,
  enoughBallots: boolean,
): Verdict | undefined {
  if (gone.has(nominationId)) return { outcome: "not-chosen", why: "withdrawn" };
  if (damaged) return { outcome: "waiting", why: "ballots-damaged" };
  if (frozen.has(nominationId)) return { outcome: "waiting", why: "frozen" };
  if (members === recused) return { outcome: "waiting", why: "nobody-may-vote" };
  if (!enoughBallots) return { outcome: "waiting", why: "no-quorum" };
  return undefined;
}

/** A nominee without a placement competes for no limited place. */
export function verdictOnPassed(placement: Placement | undefined, hasAnotherRound: boolean): Verdict {
  switch (placement?.place) {
    case undefined:
    case "taken":
    case "runner-up":
      return { outcome: "chosen", why: placement?.byLaw ? "women-first" : "passed" };
    case "beyond":
      return { outcome: "not-chosen", why: placement.byLaw ? "women-first" : "beyond-quota" };
    case "tied":
      return { outcome: hasAnotherRound ? "second-round" : "not-chosen", why: "tie-at-last-place" };
  }
}

/**
 * A return and a wait both lead to another vote, which needs a free place. Only a council's nominee waits, because the
 * quorum of a cluster or bloc rises instead.
 */
export function verdictOnFailed(
  count: VoteCount,
  rule: VoteRule,
  body: Session["body"],
  hasFreePlace: boolean,
): Verdict {
  if (count.shouldReturn) {
    const isFutile = rule.secondChance && !hasFreePlace;
    return isFutile
      ? { outcome: "not-chosen", why: "no-place-left" }
      : { outcome: "returned", why: "asked-to-supplement" };
  }

  const mayWait = rule.secondChance && body === "council" && hasFreePlace;
  if (mayWait && isFailedBySilence(count, rule)) return { outcome: "waiting", why: "no-quorum" };

  return { outcome: "not-chosen", why: "below-threshold" };
}

/** Whether winners and tied nominees take every place of a pool. A place kept for a frozen nominee is still free. */
export function isPoolFilled(
  { nominationIds, places, keptPlaces }: PlacePool,
  placements: ReadonlyMap<string, Placement>,
  frozen: ReadonlySet<string>,
): boolean {
  const placedIds = nominationIds.filter((id) => placements.has(id) && placements.get(id)?.place !== "beyond");
  const isPlaceKept = keptPlaces > 0 || placedIds.some((id) => frozen.has(id));
  return !isPlaceKept && placedIds.length >= places;
}
