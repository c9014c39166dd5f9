import type { LocalDate } from "#schemas/primitives.ts";
import type { Cluster, Organisation } from "#schemas/registry/registry.ts";
import type { AwardSum, RankComparison, NominationSum } from "#schemas/report-sums.ts";
import { sortByDisagreement } from "#schemas/rules/votes/votes-and-scores.rules.ts";
import { compareNames } from "#schemas/values/name-order.ts";
import { sum } from "#schemas/values/sum.ts";
import { type SelfScoreComparison, compareSelfScores } from "./own-scores.rules.ts";
import { yearsInPeriod, type FairnessPeriod } from "./period.rules.ts";
import {
  type AllianceLineage,
  resolveAllianceLineages,
  type AllianceLineages,
  groupProvincesByResult,
  type ProvinceGroups,
} from "./provinces.rules.ts";
import { computeRotation, type RotationStats, type AwardWin } from "./rotation.rules.ts";
import { computeShares, type NomineeShares } from "./shares.rules.ts";

/** The raw data from which a fairness report is computed. */
export type FairnessData = {
  readonly period: FairnessPeriod;
  readonly today: LocalDate;
  readonly alliances: readonly Organisation[];
  /** The clusters of the latest year in the period that has any. */
  readonly clusters: readonly Cluster[];
  /** Nomination totals of the period's seasons. */
  readonly nominated: readonly NominationSum[];
  /** Award totals of the period, and of the `restYears` before it. */
  readonly awards: readonly AwardSum[];
  readonly compared: readonly RankComparison[];
  /** Whether older sessions were omitted because of the session limit. */
  readonly sessionsOmitted: boolean;
};

/** Award rotation within one cluster. The entry without a name covers the provinces that are in no cluster. */
export type ClusterRotation = RotationStats & {
  readonly name: string | undefined;
  readonly lines: readonly AllianceLineage[];
};

/** The figures of the fairness report, before localisation. */
export type FairnessReport = {
  readonly period: FairnessPeriod;
  readonly years: readonly number[];
  /** The day whose province boundaries are used. */
  readonly asOf: LocalDate;
  readonly nominated: number;
  readonly awards: number;
  /** Number of awards to organisations without a province, such as units of the national alliance. */
  readonly withoutProvince: number;
  readonly rotations: readonly ClusterRotation[];
  readonly comparisons: readonly RankComparison[];
  readonly sessionsOmitted: boolean;
  readonly shares: NomineeShares;
  readonly provinces: ProvinceGroups;
  readonly ownScores: readonly SelfScoreComparison[];
};

/** Computes the fairness report. The result does not depend on the order of the input. */
export function buildFairnessReport(data: FairnessData): FairnessReport {
  const { period, today, alliances, compared, sessionsOmitted } = data;
  const years = yearsInPeriod(period);
  const endOfPeriod = `${period.to}-12-31`;
  const asOf = endOfPeriod < today ? endOfPeriod : today;
  const lines = resolveAllianceLineages(alliances, asOf);

  const matchesAward = (award: string) => period.award === undefined || award === period.award;
  const nominated = data.nominated
    .filter(({ award }) => matchesAward(award))
    .map((entry) => ({ ...entry, member: lines.currentIdOf(entry.allianceId) }));
  const awards = data.awards.filter(({ award }) => matchesAward(award));
  const periodAwardCount = sum(awards.filter(({ year }) => years.includes(year)).map(({ awarded }) => awarded));
  const wins = expandWins(awards, lines);
  const periodWins = wins.filter(({ year }) => years.includes(year));

  return {
    period,
    years,
    asOf,
    nominated: sum(nominated.map((entry) => entry.nominated)),
    awards: periodAwardCount,
    withoutProvince: periodAwardCount - periodWins.length,
    rotations: buildClusterRotations(data.clusters, lines, years, wins),
    comparisons: sortByDisagreement(compared.filter(({ award }) => matchesAward(award))),
    sessionsOmitted,
    shares: computeShares(nominated),
    provinces: groupProvincesByResult(lines.lines, nominated, periodWins),
    ownScores: compareSelfScores(lines.lines, nominated),
  };
}

const expandWins = (awards: readonly AwardSum[], lines: AllianceLineages): AwardWin[] =>
  awards.flatMap(({ year, allianceId, province, awarded }) => {
    const member =
      allianceId === undefined
        ? province !== undefined && lines.ofProvince(province, year)
        : lines.currentIdOf(allianceId);
    return member ? Array.from({ length: awarded }, () => ({ year, member })) : [];
  });

function buildClusterRotations(
  clusters: readonly Cluster[],
  { lines, currentIdOf }: AllianceLineages,
  years: readonly number[],
  wins: readonly AwardWin[],
): ClusterRotation[] {
  const listed = clusters
    .toSorted((a, b) => compareNames(a.name, b.name))
    .map(({ name, members }) => ({ name, members: new Set(members.map(currentIdOf)) }));
  const inCluster = (id: string) => listed.some(({ members }) => members.has(id));
  const winners = new Set(wins.filter(({ year }) => years.includes(year)).map(({ member }) => member));

  const groups = [
    ...listed.map(({ name, members }) => ({
      name,
      lines: lines.filter(({ id }) => members.has(id)),
    })),
    { name: undefined, lines: lines.filter(({ id }) => winners.has(id) && !inCluster(id)) },
  ];

  return groups
    .filter((group) => group.lines.length > 0)
    .map((group) => {
      const sortedLines = group.lines.toSorted((a, b) => compareNames(a.province, b.province));
      const members = sortedLines.map(({ id }) => id);
      return { ...computeRotation(members, years, wins), name: group.name, lines: sortedLines };
    });
}
