import type { WaitingCount } from "#schemas/nominations/stage.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { StageSum } from "#schemas/report-sums.ts";
import { getAllowedDays } from "#schemas/values/allowed-days.ts";
import { sum } from "#schemas/values/sum.ts";
import { workingDaysBetween } from "#schemas/values/working-days.ts";

/** Historical totals of one stage and alliance: the outcomes, and how many were late. */
export type StageHistory = Pick<
  StageSum,
  "advanced" | "allianceId" | "late" | "not-chosen" | "rejected" | "returned" | "stage"
>;

/** The expected number of late nominations, with an 80% prediction interval. */
type LateEstimate = { readonly expected: number; readonly low: number; readonly high: number };

/** The forecast for one due day: how many nominations are due and how many will be late. */
export type DueDayForecast = LateEstimate & {
  readonly due: LocalDate;
  readonly count: number;
  /** Breakdown by stage and organisation, most expected late first. */
  readonly places: readonly (Pick<WaitingCount, "awaited" | "placeId"> & {
    readonly count: number;
    readonly expected: number;
  })[];
};

/** Weight of the overall late rate, in answers, when smoothing one organisation's rate. */
const priorWeight = 4;

/**
 * Correlation between nominations that wait at the same organisation. A late holder tends to be late with all of them.
 */
const holderCorrelation = 1;

const countAnswers = (sums: readonly StageHistory[]): number =>
  sum(sums.map((entry) => entry.advanced + entry.returned + entry.rejected + entry["not-chosen"]));

/** Fewer past answers than this give no reliable forecast. */
const minAnswers = 20;

/** Returns whether there are enough past answers to forecast delays. */
export const hasEnoughHistory = (history: readonly StageHistory[]): boolean => countAnswers(history) >= minAnswers;

/** Returns an organisation's late rate for a stage, smoothed towards the overall rate when it has few answers. */
function lateRate(history: readonly StageHistory[], awaited: WaitingCount["awaited"], placeId: string): number {
  const stageHistory = history.filter(({ stage }) => stage === awaited);
  // Totals are stored by the nominee's alliance, which identifies the holder only in these stages.
  const isPerAlliance = awaited === "province-review" || awaited === "revision";
  const allianceHistory = isPerAlliance ? stageHistory.filter(({ allianceId }) => allianceId === placeId) : [];
  const countLate = (sums: readonly StageHistory[]) => sum(sums.map((entry) => entry.late));
  // Without any history, assume that one in ten is late.
  const overallRate = (countLate(stageHistory) + 0.1) / (countAnswers(stageHistory) + 1);
  return isPerAlliance
    ? (countLate(allianceHistory) + priorWeight * overallRate) / (countAnswers(allianceHistory) + priorWeight)
    : overallRate;
}

/**
 * Returns the probability that a waiting nomination will be late. It starts near the late rate and rises as the due day
 * approaches. The due day itself counts as half a day. A wait for the council's day or the end of intake does not lower
 * it, because nobody works on the vote in that time.
 */
const lateProbability = (share: number, daysLeft: number, allowedDays: number): number =>
  daysLeft < 0 ? 1 : Math.min(1, share ** ((Math.min(daysLeft, allowedDays) + 0.5) / allowedDays));

/** Forecasts how many waiting nominations will be late, for each due day. */
export function forecastLateNominations(
  waiting: readonly WaitingCount[],
  history: readonly StageHistory[],
  today: LocalDate,
): readonly DueDayForecast[] {
  const noon = (day: LocalDate) => `${day}T05:00:00.000Z`;
  const byDay = Map.groupBy(waiting, ({ due }) => due);
  return [...byDay]
    .flatMap(([due, dueEntries]) => {
      if (due === undefined) return [];
      const daysLeft = workingDaysBetween(noon(today), noon(due));
      const places = [...Map.groupBy(dueEntries, ({ awaited, placeId }) => `${awaited} ${placeId}`).values()].flatMap(
        (group) => {
          const [entry] = group;
          if (!entry) return [];
          const { awaited, placeId } = entry;
          const count = group.reduce((sum, { count: entryCount }) => sum + entryCount, 0);
          const rate = lateRate(history, awaited, placeId);
          const chanceOf = ({ since }: WaitingCount) =>
            lateProbability(rate, daysLeft, getAllowedDays(awaited, noon(since)));
          const chance = sum(group.map((one) => one.count * chanceOf(one))) / count;
          const variance = count * chance * (1 - chance) * (1 + (count - 1) * holderCorrelation);
          return [{ awaited, placeId, count, expected: count * chance, variance }];
        },
      );
      const count = sum(places.map((place) => place.count));
      const expected = sum(places.map((place) => place.expected));
      const margin = 1.28 * Math.sqrt(sum(places.map((place) => place.variance)));
      return [
        {
          due,
          count,
          expected,
          low: Math.max(0, Math.floor(expected - margin)),
          high: Math.min(count, Math.ceil(expected + margin)),
          places: places.toSorted((a, b) => b.expected - a.expected),
        },
      ];
    })
    .toSorted((entry, other) => (entry.due < other.due ? -1 : 1));
}

/** Maximum number of organisations named in a day's forecast. */
const maxPlaces = 3;

/**
 * Returns the organisations expected to have the most late nominations on a day. Counts are rounded cumulatively, so
 * that they never add up to more than the day's rounded total.
 */
export function topLateHolders({ places }: Pick<DueDayForecast, "places">): readonly (Pick<
  WaitingCount,
  "awaited" | "placeId"
> & {
  readonly late: number;
})[] {
  let allocated = 0;
  let expected = 0;
  return places.slice(0, maxPlaces).flatMap((place) => {
    expected += place.expected;
    const late = Math.round(expected) - allocated;
    allocated += late;
    return late === 0 ? [] : [{ awaited: place.awaited, placeId: place.placeId, late }];
  });
}
