import { cooperativeShare, fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { RankComparison } from "#schemas/report-sums.ts";
import { sum } from "#schemas/values/sum.ts";
import type { ClusterRotation, FairnessReport } from "./fairness-report.rules.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import { exceedsShare, type NomineeShares } from "./shares.rules.ts";

type MainFinding = { readonly section: "rotation" | "votes" | "shares" | "provinces"; readonly text: string };

/** Sums up each section that has figures, over all its clusters or sessions. */
export function listMainFindings(report: FairnessReport, language: Language): MainFinding[] {
  const findings: MainFinding[] = [
    { section: "rotation", text: summariseRotation(report, language) },
    { section: "votes", text: summariseVotes(report, language) },
    { section: "shares", text: report.nominated > 0 ? compareCooperativeShare(report.shares, language) : "" },
    { section: "provinces", text: summariseProvinces(report, language) },
  ];
  return findings.filter(({ text }) => text !== "");
}

function summariseRotation({ rotations }: FairnessReport, language: Language): string {
  const { findings, rotation } = fairnessMessages[language];
  const awarded = rotations.filter(({ awards }) => awards > 0);
  if (awarded.length === 0) return "";

  const judged = awarded.filter(({ name, turns }) => name !== undefined && turns.strict !== undefined);
  const inTurn = judged.filter(({ turns }) => turns.strict);
  const count = sum(awarded.map(({ rested }) => rested.count));
  const of = sum(awarded.map(({ rested }) => rested.of));
  const rested = rotation.rested({ count, of }, fairnessRules.restYears);
  return judged.length === 0 ? rested : `${rested} ${findings.turns({ count: inTurn.length, of: judged.length })}`;
}

function summariseVotes({ comparisons, sessionsOmitted }: FairnessReport, language: Language): string {
  const { findings, votes } = fairnessMessages[language];
  if (comparisons.length === 0) return "";

  const total = (kind: keyof RankComparison["pairs"]) => sum(comparisons.map(({ pairs }) => pairs[kind]));
  const text = votes.pairs(total("all"), total("opposite"), total("level"));
  return sessionsOmitted ? `${text} ${findings.latestSessions}` : text;
}

function summariseProvinces({ provinces }: FairnessReport, language: Language): string {
  const messages = fairnessMessages[language];
  const sentences = (["neverChosen", "neverNominated"] as const)
    .filter((group) => provinces[group].length > 0)
    .map((group) => `${messages.provinces[group](provinces[group].length)}.`);
  return sentences.length > 0 ? sentences.join(" ") : messages.findings.noneLeftOut;
}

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
export function shareFindings(shares: NomineeShares, allAwards: boolean, language: Language): string[] {
  return [compareCooperativeShare(shares, language), ...shareSources(allAwards, language)];
}

function compareCooperativeShare({ cooperative: { chosen } }: NomineeShares, language: Language): string {
  const messages = fairnessMessages[language].shares;
  return messages.compared(exceedsShare(chosen, cooperativeShare), chosen, cooperativeShare.percent);
}

/** Says where the benchmark was published, and what it covers. */
export function shareSources(allAwards: boolean, language: Language): string[] {
  const messages = fairnessMessages[language].shares;
  return [
    messages.source(cooperativeShare.source, cooperativeShare.quoted),
    ...(allAwards ? [] : [messages.sourceAll]),
  ];
}
