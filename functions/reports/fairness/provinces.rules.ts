import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import type { NominationSum } from "../../../schemas/report-sums.ts";
import { inForce } from "../../../schemas/values/dates.ts";
import { heirsOn } from "../../../schemas/rules/successors.rules.ts";

/** How one province fared: dossiers sent in, those of them that came to an end, awards on record. */
export type ProvinceStanding = AllianceLine & {
  readonly nominated: number;
  readonly ended: number;
  readonly won: number;
};

/** Provinces by how they fared. */
export type Provinces = {
  /** Sent in and came to an end, and won nothing; the most dossiers first. */
  readonly neverChosen: readonly ProvinceStanding[];
  /** Sent in nothing and won nothing. */
  readonly neverNominated: readonly ProvinceStanding[];
  /** Everyone who sent something in or won something, those with most awards first. */
  readonly others: readonly ProvinceStanding[];
};

/** Sorts provinces, each named by the alliance that stands for it. What is still on its way is no loss. */
export const provinces = (
  lines: readonly AllianceLine[],
  nominated: readonly (Pick<NominationSum, "ended" | "nominated"> & {
    readonly member: string | undefined;
  })[],
  wins: readonly { readonly member: string }[],
): Provinces => {
  const standings = lines.map((line): ProvinceStanding => {
    const own = nominated.filter(({ member }) => member === line.id);
    return {
      ...line,
      nominated: own.reduce((all, one) => all + one.nominated, 0),
      ended: own.reduce((all, one) => all + one.ended, 0),
      won: wins.filter(({ member }) => member === line.id).length,
    };
  });
  const byName = (one: ProvinceStanding, two: ProvinceStanding) =>
    alphabetically(one.province, two.province);
  const lost = ({ ended, won }: ProvinceStanding) => ended > 0 && won === 0;
  const absent = (one: ProvinceStanding) => one.nominated === 0 && one.won === 0;
  return {
    neverChosen: standings
      .filter(lost)
      .sort((one, two) => two.nominated - one.nominated || byName(one, two)),
    neverNominated: standings.filter(absent).sort(byName),
    others: standings
      .filter((one) => !lost(one) && !absent(one))
      .sort((one, two) => two.won - one.won || two.nominated - one.nominated || byName(one, two)),
  };
};

const { compare } = new Intl.Collator("vi");

/** The order of the Vietnamese alphabet, in which Đ follows D. */
export const alphabetically = (one: string, two: string): number => compare(one, two);

/** An alliance of the day, with the provinces that came into it. */
export type AllianceLine = {
  readonly id: string;
  readonly province: string;
  /** Provinces under another name that it took in, in alphabetical order. */
  readonly joined: readonly string[];
};

/** The alliances of a day, and the way from any earlier one to them. */
export type AllianceLines = {
  readonly lines: readonly AllianceLine[];
  /** The alliance that an alliance of whatever time has become; undefined for none of ours. */
  readonly become: (allianceId: string) => string | undefined;
  /** The alliance that a province, as it was called in a year, has become. */
  readonly ofProvince: (province: string, year: number) => string | undefined;
};

/** Follows every alliance through mergers to the one that stands for it on a day. */
export const allianceLines = (
  alliances: readonly Organisation[],
  day: LocalDate,
): AllianceLines => {
  const known = alliances.toSorted((one, two) => (one.id < two.id ? -1 : 1));
  const heirs = heirsOn(known, day);
  const standing = new Set(known.filter((one) => inForce(one, day)).map(({ id }) => id));
  const byProvince = Map.groupBy(known, ({ province }) => province);
  const become = (id: string): string | undefined => (standing.has(id) ? id : heirs.get(id)?.id);
  return {
    lines: known
      .filter((one) => inForce(one, day))
      .map(({ id, province }) => ({ id, province, joined: joinedIn(known, become, id, province) })),
    become,
    ofProvince: (province, year) => {
      const called = byProvince.get(province) ?? [];
      // A name may outlive its province in the registry of cooperatives: then its last bearer counts.
      const bearer =
        called.find((one) => inForce(one, `${year}-01-01`)) ??
        called.toSorted((one, two) => (one.from < two.from ? 1 : -1)).at(0);
      return bearer && become(bearer.id);
    },
  };
};

const joinedIn = (
  known: readonly Organisation[],
  become: AllianceLines["become"],
  id: string,
  province: string,
): string[] =>
  [
    ...new Set(
      known
        .filter((one) => one.id !== id && one.province !== province && become(one.id) === id)
        .map((one) => one.province),
    ),
  ].sort(alphabetically);
