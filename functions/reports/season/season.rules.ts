import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Waiting } from "../../../schemas/stage.ts";
import { workingDaysBetween } from "../../../schemas/values/working-days.ts";
import type { DueDay } from "./forecast.rules.ts";

/** The longest of each age, in working days; whoever waits longer is of the last. */
const ages = [5, 10, 20, Infinity] as const;

/** The way of a nomination, and what interrupts it. */
const wayOfAll = [
  "province-review",
  "cluster-vote",
  "appraisal",
  "council-vote",
  "decision",
  "revision",
] satisfies readonly Waiting["awaited"][];

/** How many stand somewhere, and how many of them are of each age. */
export type Stand = {
  readonly awaited: Waiting["awaited"];
  readonly count: number;
  readonly byAge: readonly number[];
};

/** How many stand in each stage and how old they are, in the order of their way; also where there are none. */
export const standsIn = (waiting: readonly Waiting[], today: LocalDate): readonly Stand[] =>
  wayOfAll.map((awaited) => {
    const here = waiting.filter((one) => one.awaited === awaited);
    const byAge = ages.map(() => 0);
    for (const { since, count } of here) {
      const days = workingDaysBetween(`${since}T05:00:00.000Z`, `${today}T05:00:00.000Z`);
      const age = ages.findIndex((longest) => days <= longest);
      byAge[age] = (byAge[age] ?? 0) + count;
    }
    return { awaited, byAge, count: byAge.reduce((sum, some) => sum + some, 0) };
  });

/** Places that are named beside what will be late. */
const mostPlaces = 3;

/** The places that hold most of what will be late on a day, in whole numbers that add up to no more than its own. */
export const heldMost = ({
  places,
}: Pick<DueDay, "places">): readonly (Pick<Waiting, "awaited" | "placeId"> & {
  readonly late: number;
})[] => {
  let told = 0;
  let expected = 0;
  return places.slice(0, mostPlaces).flatMap((place) => {
    expected += place.expected;
    const late = Math.round(expected) - told;
    told += late;
    return late === 0 ? [] : [{ awaited: place.awaited, placeId: place.placeId, late }];
  });
};
