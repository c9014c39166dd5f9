import { cooperativeShare, fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { RankComparison } from "#schemas/report-sums.ts";
import type { ClusterRotation } from "./fairness-report.rules.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import { exceedsShare, type NomineeShares } from "./shares.rules.ts";

/** Returns the localised findings about one cluster's award rotation, shared by the page and the spreadsheet. */
export function rotationFindings(cluster: ClusterRotation, language: Language): string[] {
  const messages = fairnessMessages[language].rotation;
  const { awards, rested, longestRun, turns, lines, name } = cluster;
  if (awards === 0) return [messages.nothingHere];
  const provinces = longestRun.members
    .map((member) => lines.find(({ id }) => id === member)?.province ?? member)
    .join(", ");
  return [
    messages.rested(rested, fairnessRules.restYears),
    messages.run(longestRun.years, provinces),
    // Turns apply only within a cluster.
    ...(name === undefined ? [] : [messages.turns(turns.strict, turns)]),
  ];
}

/** Returns the localised findings of one comparison between votes and scores. */
export function comparisonFindings({ pairs, nominees }: RankComparison, language: Language): string[] {
  const messages = fairnessMessages[language].votes;
  const ranksAgree = nominees.every(({ byScore, byVotes }) => byScore === byVotes);
  return [
    messages.pairs(pairs.all, pairs.opposite, pairs.level),
    ...(ranksAgree && pairs.all > 0 ? [messages.agree] : []),
  ];
}

/** Returns the localised findings that compare the cooperatives' share with the published benchmark. */
export function shareFindings({ cooperative }: NomineeShares, allAwards: boolean, language: Language): string[] {
  const messages = fairnessMessages[language].shares;
  const { percent, source, quoted } = cooperativeShare;
  return [
    messages.compared(exceedsShare(cooperative.chosen, cooperativeShare), cooperative.chosen, percent),
    messages.source(source, quoted),
    ...(allAwards ? [] : [messages.sourceAll]),
  ];
}
