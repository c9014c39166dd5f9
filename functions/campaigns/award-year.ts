import type { Deps } from "#functions/ports/deps.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { addSeconds, endOfDay, toLocalDate } from "#schemas/values/dates.ts";

/** A province that runs its own seasons. The pledges are its own only on a system that serves it alone. */
export type ProvinceOffice = { readonly allianceId: string; readonly isServedAlone: boolean };

/**
 * Returns the year that forms and checklists offer for seasons, clusters and blocs: that of the current annual season,
 * or else the calendar's. Without `province`, it answers for the national office.
 *
 * From January to March, an office with no season yet gets the year before, whose awards are decided then. So does a
 * province that has yet to hold that year's season. Other offices do not, because their January pledges need the new
 * year's clusters.
 */
export async function suggestAwardYear(
  { registry }: Pick<Deps, "registry">,
  today: LocalDate,
  province?: ProvinceOffice,
): Promise<number> {
  const thisYear = yearOf(today);
  const seasons = await registry.listSeasons(province?.allianceId);
  const current = findCurrentAnnualSeason(seasons, today);
  if (current) return current.year;
  if (province && hasAnnualSeason(seasons)) return suggestFurtherYear(seasons, today);
  if (!province && seasons.length > 0) return thisYear;
  if (!isFirstQuarter(today)) return thisYear;

  const [hasPreparedLastYear, hasPreparedThisYear] = await Promise.all([
    hasPrepared({ registry }, thisYear - 1, province),
    hasPrepared({ registry }, thisYear, province),
  ]);
  return hasPreparedThisYear && !hasPreparedLastYear ? thisYear : thisYear - 1;
}

/** A province prepares this year. Early in the year it prepares the last, if that has its next annual season. */
export function suggestFurtherYear(seasons: readonly Pick<Season, "kind" | "year">[], today: LocalDate): number {
  const thisYear = yearOf(today);
  const annualYears = seasons.filter(({ kind }) => kind === "annual").map(({ year }) => year);
  const isLastYearNext = Math.max(...annualYears) === thisYear - 2;
  return isFirstQuarter(today) && isLastYearNext ? thisYear - 1 : thisYear;
}

/**
 * Returns the year of a province's new season, or undefined if the office must say it. Early in the year, a missing
 * season for last year may be still to come or skipped, and a season's year can never be changed.
 */
export function findPlainSeasonYear(
  seasons: readonly Pick<Season, "kind" | "year">[],
  today: LocalDate,
): number | undefined {
  const thisYear = yearOf(today);
  const hasLastYears = seasons.some(({ kind, year }) => kind === "annual" && year === thisYear - 1);
  return isFirstQuarter(today) && !hasLastYears ? undefined : thisYear;
}

/** A thematic or ad-hoc season does not show in which month a province decides its yearly awards. */
const hasAnnualSeason = (seasons: readonly Pick<Season, "kind">[]): boolean =>
  seasons.some(({ kind }) => kind === "annual");

const isFirstQuarter = (day: LocalDate): boolean => day <= `${yearOf(day)}-03-31`;

/** Clusters and blocs vote after their season has closed, often in the next year. */
const daysOfVotingAfterClosing = 120;

/** Finds the latest season that has yet to close, or whose votes may still run. */
export function findRecentSeason(newestFirst: readonly Season[], today: LocalDate): Season | undefined {
  const earliestClosing = toLocalDate(addSeconds(endOfDay(today), -daysOfVotingAfterClosing * 86_400));
  return newestFirst.find(({ closes }) => closes >= earliestClosing);
}

/** Returns the year whose clusters are at work: that of an open or recently closed annual season, if there is one. */
export async function findVotingYear({ registry }: Pick<Deps, "registry">, today: LocalDate): Promise<number> {
  const begun = (await registry.listSeasons()).filter(({ kind, opens }) => kind === "annual" && opens <= today);
  const season = findCurrentAnnualSeason(begun, today) ?? findRecentSeason(begun, today);
  return season?.year ?? suggestAwardYear({ registry }, today);
}

/** Finds the latest one that takes dossiers today, or else the next to open. */
function findCurrentAnnualSeason(newestFirst: readonly Season[], today: LocalDate): Season | undefined {
  const unclosed = newestFirst.filter(({ kind, closes }) => kind === "annual" && today <= closes);
  return unclosed.find(({ opens }) => opens <= today) ?? unclosed.at(-1);
}

/** Whether the office has pledges or blocs for a year. Clusters prove nothing, because every installation has some. */
async function hasPrepared(
  { registry }: Pick<Deps, "registry">,
  year: number,
  province: ProvinceOffice | undefined,
): Promise<boolean> {
  const ownsPledges = !province || province.isServedAlone;
  const [registrations, blocs] = await Promise.all([
    ownsPledges ? registry.listCampaignYears() : [],
    province ? registry.listClusters(year, province.allianceId) : [],
  ]);
  return registrations.some((one) => one.year === year) || blocs.some(({ dissolved }) => !dissolved);
}
