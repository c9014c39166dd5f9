import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { NominationSum } from "#schemas/report-sums.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import { isInForce } from "#schemas/values/dates.ts";
import { compareNames } from "#schemas/values/name-order.ts";

/** A province's counts of submitted dossiers, ended dossiers and awards on record. */
export type ProvinceResult = AllianceLineage & {
  readonly nominated: number;
  readonly ended: number;
  readonly won: number;
};

export type ProvinceGroups = {
  /** Have ended dossiers but no award; most dossiers first. */
  readonly neverChosen: readonly ProvinceResult[];
  /** Have neither dossiers nor awards. */
  readonly neverNominated: readonly ProvinceResult[];
  /** All remaining provinces, most awards first. */
  readonly others: readonly ProvinceResult[];
};

/**
 * Groups provinces into never chosen, never nominated and others. A dossier still in progress does not count as a loss.
 */
export function groupProvincesByResult(
  lines: readonly AllianceLineage[],
  nominated: readonly (Pick<NominationSum, "ended" | "nominated"> & {
    readonly member: string | undefined;
  })[],
  wins: readonly { readonly member: string }[],
): ProvinceGroups {
  const results = lines.map((line): ProvinceResult => {
    const provinceSums = nominated.filter(({ member }) => member === line.id);
    return {
      ...line,
      nominated: provinceSums.reduce((total, a) => total + a.nominated, 0),
      ended: provinceSums.reduce((total, a) => total + a.ended, 0),
      won: wins.filter(({ member }) => member === line.id).length,
    };
  });
  const byName = (a: ProvinceResult, b: ProvinceResult) => compareNames(a.province, b.province);
  const isNeverChosen = ({ ended, won }: ProvinceResult) => ended > 0 && won === 0;
  const isNeverNominated = (a: ProvinceResult) => a.nominated === 0 && a.won === 0;
  return {
    neverChosen: results.filter(isNeverChosen).sort((a, b) => b.nominated - a.nominated || byName(a, b)),
    neverNominated: results.filter(isNeverNominated).sort(byName),
    others: results
      .filter((a) => !isNeverChosen(a) && !isNeverNominated(a))
      .sort((a, b) => b.won - a.won || b.nominated - a.nominated || byName(a, b)),
  };
}

/** An alliance that exists on the report's day, with the provinces merged into it. */
export type AllianceLineage = {
  readonly id: string;
  readonly province: string;
  /** Names of the other provinces merged into it, in alphabetical order. */
  readonly joined: readonly string[];
};

/** The alliances that exist on a day, with lookups from earlier alliances and provinces. */
export type AllianceLineages = {
  readonly lines: readonly AllianceLineage[];
  /** Returns the id of an alliance's current successor, or its own id; undefined if unknown. */
  readonly currentIdOf: (allianceId: string) => string | undefined;
  /** Returns the id of the current alliance for a province as it was named in `year`. */
  readonly ofProvince: (province: string, year: number) => string | undefined;
};

/** Resolves every alliance through its mergers to the one that exists on `day`. */
export function resolveAllianceLineages(alliances: readonly Organisation[], day: LocalDate): AllianceLineages {
  const sorted = alliances.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  const successors = successorsOn(sorted, day);
  const activeIds = new Set(sorted.filter((a) => isInForce(a, day)).map(({ id }) => id));
  const byProvince = Map.groupBy(sorted, ({ province }) => province);
  const currentIdOf = (id: string): string | undefined => (activeIds.has(id) ? id : successors.get(id)?.id);
  return {
    lines: sorted
      .filter((a) => isInForce(a, day))
      .map(({ id, province }) => ({
        id,
        province,
        joined: mergedProvinceNames(sorted, currentIdOf, id, province),
      })),
    currentIdOf,
    ofProvince: (province, year) => {
      const namesakes = byProvince.get(province) ?? [];
      // The registry may still use the name of a dissolved province; then use the last alliance with that name.
      const match =
        namesakes.find((a) => isInForce(a, `${year}-01-01`)) ??
        namesakes.toSorted((a, b) => (a.from < b.from ? 1 : -1)).at(0);
      return match && currentIdOf(match.id);
    },
  };
}

const mergedProvinceNames = (
  alliances: readonly Organisation[],
  become: AllianceLineages["currentIdOf"],
  id: string,
  province: string,
): string[] =>
  [
    ...new Set(
      alliances
        .filter((alliance) => alliance.id !== id && alliance.province !== province && become(alliance.id) === id)
        .map((alliance) => alliance.province),
    ),
  ].sort(compareNames);
