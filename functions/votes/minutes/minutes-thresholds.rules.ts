import { awardNameOn } from "#schemas/catalogue/award-names.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session, SessionResult } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { finalResults } from "../results/results.rules.ts";
import { hadEnoughBallots, type PublishedResult, publishedResults } from "../results/secrecy.rules.ts";
import { sessionRule } from "../session/applicable-rule.rules.ts";
import { describeBasis, describeFailing } from "../session/describe-rule.rules.ts";
import { voteMessages } from "../session/votes.messages.ts";
import { keepsOlderWording } from "./minutes-wording.rules.ts";
import { minutesMessages as messages } from "./minutes.messages.ts";

/** Describes each award's passing threshold and its source, worked out for every membership base that was used. */
export function describeThresholds(session: Session): string[] {
  const day = toLocalDate(session.opensAt);
  const awards = [...new Set(session.candidates.map(({ award }) => award))];
  const awardsByBasis = Map.groupBy(awards, (award) => describeBasis(sessionRule(session, award, day), session, "vi"));
  return [
    ...awards.flatMap((award) => describeAwardThreshold(session, award)),
    ...Array.from(awardsByBasis, ([basis, own]) =>
      awardsByBasis.size === 1
        ? basis
        : messages.forAwards(
            own.map((award) => awardNameOn(award, day)),
            basis,
          ),
    ),
    ...(session.placesByKind ? [voteMessages.vi.placesByKind(session.placesByKind)] : []),
    ...(needsFailingRule(session) ? [describeFailing(session, "vi", "document")] : []),
  ];
}

/** Whether a round's table or the conclusion has a nominee that is returned, waits or finds no place. */
function needsFailingRule(session: Session): boolean {
  const counted = session.results.flatMap(({ candidates }) => candidates);
  return [...counted, ...finalResults(session)]
    .filter(({ award }) => session.rules?.[award]?.statesFailingRule)
    .some(({ outcome, why }) => outcome === "returned" || outcome === "waiting" || why === "no-place-left");
}

/** For an unconfirmed rule, the minutes state only the number of votes needed, not the share or a source. */
function describeAwardThreshold(session: Session, award: AwardCode): string[] {
  const { passing, citation, unconfirmed, ranking } = sessionRule(session, award, toLocalDate(session.opensAt));
  const confirmed = citation !== undefined && unconfirmed === undefined;
  const numbers = session.results.flatMap((result) =>
    publishedResults(session, result)
      .filter((item) => item.award === award && item.basis > 0 && statesVotesNeeded(session, result, item))
      .map(({ needed, basis }) =>
        result.round > 1 && ranking ? messages.neededToRank : messages.needed(needed, basis),
      ),
  );
  const parts = [...(confirmed ? [`${formatShare(passing)}${messages.by(citation)}`] : []), ...new Set(numbers)];
  return parts.length === 0 ? [] : [`${awardNameOn(award, toLocalDate(session.opensAt))}: ${parts.join("; ")}.`];
}

export const statesVotesNeeded = (session: Session, round: SessionResult, nominee: PublishedResult): boolean =>
  hadEnoughBallots(round, nominee) || keepsOlderWording(session);

export function formatShare(passing: VoteRule["passing"]): string {
  if (passing === "majority") return messages.majority;
  return messages.atLeast("percent" in passing ? `${passing.percent}%` : `${passing.parts}/${passing.of}`);
}
