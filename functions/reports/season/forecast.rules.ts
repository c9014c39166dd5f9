import { revisionWorkingDays, stageOf } from "../../../schemas/catalogue/stages.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { StageSum } from "../../../schemas/report-sums.ts";
import type { Waiting } from "../../../schemas/stage.ts";
import { workingDaysBetween } from "../../../schemas/values/working-days.ts";

/** What a place has dealt with, and how much of it late. */
export type Past = Pick<
  StageSum,
  "advanced" | "allianceId" | "late" | "not-chosen" | "rejected" | "returned" | "stage"
>;

/** How many will probably be late, and between which numbers that lies four times out of five. */
type Late = { readonly expected: number; readonly least: number; readonly most: number };

/** What is due on a day, and how much of it will be late. */
export type DueDay = Late & {
  readonly due: LocalDate;
  readonly count: number;
  /** Where they wait, those with most late ones first. */
  readonly places: readonly (Pick<Waiting, "awaited" | "placeId"> & {
    readonly count: number;
    readonly expected: number;
  })[];
};

/** Working days that a stage gives. */
const daysGiven = (awaited: Waiting["awaited"]): number =>
  awaited === "revision" ? revisionWorkingDays : stageOf(awaited).workingDays;

/** As many answers of all places together weigh as much as those of one place. */
const weightOfAll = 4;

/** Whoever answers late answers a pile late: how far the fates of what waits at one place go together. */
const together = 1;

/** Whatever it was that a place answered. */
const dealtWith = (sums: readonly Past[]): number =>
  sumOf(sums.map((one) => one.advanced + one.returned + one.rejected + one["not-chosen"]));

/** Fewer answers than this tell nothing of the next ones. */
const leastAnswers = 20;

/** Whether enough was dealt with to tell what will be late. */
export const isKnownEnough = (past: readonly Past[]): boolean => dealtWith(past) >= leastAnswers;

/** The share of what was late at a place for something; where little is known, what all places show counts more. */
const shareLate = (past: readonly Past[], awaited: Waiting["awaited"], placeId: string): number => {
  const all = past.filter(({ stage }) => stage === awaited);
  // Sums are kept by the alliance of whoever is nominated: only there is it the one whose turn it is.
  const isOwn = awaited === "province-review" || awaited === "revision";
  const own = isOwn ? all.filter(({ allianceId }) => allianceId === placeId) : [];
  const late = (sums: readonly Past[]) => sumOf(sums.map((one) => one.late));
  // Of what nobody has ever dealt with, one in ten is late.
  const ofAll = (late(all) + 0.1) / (dealtWith(all) + 1);
  return isOwn ? (late(own) + weightOfAll * ofAll) / (dealtWith(own) + weightOfAll) : ofAll;
};

/**
 * The chance that something is late which still waits: at first the share that was late there, and more the fewer
 * days are left. Of the day on which it is due half is left.
 */
const chanceLate = (share: number, daysLeft: number, given: number): number =>
  daysLeft < 0 ? 1 : Math.min(1, share ** ((daysLeft + 0.5) / given));

/** What will be late of what waits, by the day on which it is due. */
export const forecast = (
  waiting: readonly Waiting[],
  past: readonly Past[],
  today: LocalDate,
): readonly DueDay[] => {
  const noon = (day: LocalDate) => `${day}T05:00:00.000Z`;
  const byDay = Map.groupBy(waiting, ({ due }) => due);
  return [...byDay]
    .flatMap(([due, all]) => {
      if (due === undefined) return [];
      const daysLeft = workingDaysBetween(noon(today), noon(due));
      const places = [
        ...Map.groupBy(all, ({ awaited, placeId }) => `${awaited} ${placeId}`).values(),
      ].flatMap((here) => {
        const [one] = here;
        if (!one) return [];
        const { awaited, placeId } = one;
        const count = here.reduce((sum, { count: some }) => sum + some, 0);
        const chance = chanceLate(shareLate(past, awaited, placeId), daysLeft, daysGiven(awaited));
        const spread = count * chance * (1 - chance) * (1 + (count - 1) * together);
        return [{ awaited, placeId, count, expected: count * chance, spread }];
      });
      const count = sumOf(places.map((place) => place.count));
      const expected = sumOf(places.map((place) => place.expected));
      const width = 1.28 * Math.sqrt(sumOf(places.map((place) => place.spread)));
      return [
        {
          due,
          count,
          expected,
          least: Math.max(0, Math.floor(expected - width)),
          most: Math.min(count, Math.ceil(expected + width)),
          places: places.toSorted((a, b) => b.expected - a.expected),
        },
      ];
    })
    .toSorted((one, two) => (one.due < two.due ? -1 : 1));
};

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);
