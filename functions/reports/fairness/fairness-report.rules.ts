import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Cluster, Organisation } from "../../../schemas/registry.ts";
import type { AwardSum, Comparison, NominationSum } from "../../../schemas/report-sums.ts";
import { type OwnScores, ownScores } from "./own-scores.rules.ts";
import { yearsOf, type Period } from "./period.rules.ts";
import {
  type AllianceLine,
  allianceLines,
  type AllianceLines,
  alphabetically,
  provinces,
  type Provinces,
} from "./provinces.rules.ts";
import { rotation, type Rotation, type Win } from "./rotation.rules.ts";
import { shares, type Shares } from "./shares.rules.ts";
import { mostOppositeFirst } from "../../../schemas/rules/votes-and-scores.rules.ts";

/** All that a report is made of, as it was read. */
export type Material = {
  readonly period: Period;
  readonly today: LocalDate;
  readonly alliances: readonly Organisation[];
  /** The clusters of the latest year of the period that has any. */
  readonly clusters: readonly Cluster[];
  /** Those of the period's seasons. */
  readonly nominated: readonly NominationSum[];
  /** Those of any year: the period is compared with the years before. */
  readonly awards: readonly AwardSum[];
  readonly compared: readonly Comparison[];
  /** Whether older sessions were not read, being too many. */
  readonly unread: boolean;
};

/** How the awards of one cluster went round; without a name, the provinces that no cluster lists. */
export type ClusterRotation = Rotation & {
  readonly name: string | undefined;
  readonly lines: readonly AllianceLine[];
};

/** Everything that the report says, before it is put into words. */
export type FairnessReport = {
  readonly period: Period;
  readonly years: readonly number[];
  /** Provinces are those of this day. */
  readonly asOf: LocalDate;
  readonly nominated: number;
  readonly awards: number;
  /** Awards of bodies that belong to no province, such as units of the national alliance. */
  readonly withoutProvince: number;
  readonly rotations: readonly ClusterRotation[];
  readonly comparisons: readonly Comparison[];
  readonly unread: boolean;
  readonly shares: Shares;
  readonly provinces: Provinces;
  readonly ownScores: readonly OwnScores[];
};

/** Makes the report. The order of what was read changes nothing in it. */
export const fairnessReport = (material: Material): FairnessReport => {
  const { period, today, alliances, compared, unread } = material;
  const years = yearsOf(period);
  const endOfPeriod = `${period.to}-12-31`;
  const asOf = endOfPeriod < today ? endOfPeriod : today;
  const lines = allianceLines(alliances, asOf);
  const fits = (award: string) => period.award === undefined || award === period.award;
  const nominated = material.nominated
    .filter(({ award }) => fits(award))
    .map((one) => ({ ...one, member: lines.become(one.allianceId) }));
  const awards = material.awards.filter(({ award }) => fits(award));
  const within = awards.filter(({ year }) => years.includes(year));
  const wins = winsOf(awards, lines);
  const winsWithin = wins.filter(({ year }) => years.includes(year));
  return {
    period,
    years,
    asOf,
    nominated: sum(nominated.map((one) => one.nominated)),
    awards: sum(within.map(({ awarded }) => awarded)),
    withoutProvince: sum(within.map(({ awarded }) => awarded)) - winsWithin.length,
    rotations: rotationsOf(material.clusters, lines, years, wins),
    comparisons: mostOppositeFirst(compared.filter(({ award }) => fits(award))),
    unread,
    shares: shares(nominated),
    provinces: provinces(lines.lines, nominated, winsWithin),
    ownScores: ownScores(lines.lines, nominated),
  };
};

const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

const winsOf = (awards: readonly AwardSum[], lines: AllianceLines): Win[] =>
  awards.flatMap(({ year, allianceId, province, awarded }) => {
    const member =
      allianceId === undefined
        ? province !== undefined && lines.ofProvince(province, year)
        : lines.become(allianceId);
    return member ? Array.from({ length: awarded }, () => ({ year, member })) : [];
  });

const rotationsOf = (
  clusters: readonly Cluster[],
  { lines, become }: AllianceLines,
  years: readonly number[],
  wins: readonly Win[],
): ClusterRotation[] => {
  const listed = clusters
    .toSorted((one, two) => alphabetically(one.name, two.name))
    .map(({ name, members }) => ({ name, members: new Set(members.map(become)) }));
  const inCluster = (id: string) => listed.some(({ members }) => members.has(id));
  const won = new Set(wins.filter(({ year }) => years.includes(year)).map(({ member }) => member));
  const groups = [
    ...listed.map(({ name, members }) => ({
      name,
      lines: lines.filter(({ id }) => members.has(id)),
    })),
    { name: undefined, lines: lines.filter(({ id }) => won.has(id) && !inCluster(id)) },
  ];
  return groups
    .filter((group) => group.lines.length > 0)
    .map((group) => {
      const named = group.lines.toSorted((one, two) => alphabetically(one.province, two.province));
      const members = named.map(({ id }) => id);
      return { ...rotation(members, years, wins), name: group.name, lines: named };
    });
};
