import { divisionOf2021 } from "../../../../infra/local/season/clusters.ts";
import { planSeason, type Planned } from "../../../../infra/local/season/plan-season.ts";
import { dayOf } from "../../../../schemas/values/dates.ts";
import { isWorkingDay } from "../../../../schemas/values/working-days.ts";
import type { Past } from "../../../../functions/reports/season/forecast.rules.ts";
import { grantedFigures } from "../../../../schemas/catalogue/granted-figures.ts";
import { stageOf, type StageName } from "../../../../schemas/catalogue/stages.ts";
import type { LocalDate } from "../../../../schemas/primitives.ts";
import type { Waiting } from "../../../../schemas/stage.ts";

/** A wait of a nomination, by the numbers of working days. */
type Wait = {
  readonly awaited: StageName;
  readonly placeId: string;
  readonly allianceId: string;
  readonly opened: number;
  readonly due: number;
  readonly answered: number;
};

const national = "lien-minh-htx-viet-nam";

/** The working days of 2021. */
const workingDays: readonly LocalDate[] = Array.from({ length: 365 }, (_, at) =>
  dayOf(new Date(Date.UTC(2021, 0, 1 + at, 5)).toISOString()),
).filter(isWorkingDay);

/**
 * The 793 nominations of the first half of 2021 with invented times, since the source has none. Every place has habits
 * of its own: it sits down on some days, more often or less, takes so many dossiers, the oldest first, and some are
 * away for weeks.
 */
export const halfYear = (seed: number) => {
  const chance = randomOf(seed);
  const oneOf = <Thing>(things: readonly Thing[]): Thing =>
    things[Math.floor(chance() * things.length)]!;
  const division = divisionOf2021("2021-04-05");
  const plan = planSeason(grantedFigures[0]!.granted, division);
  const alliances = new Map(
    division.clusters.flatMap(({ members }) => members).map(({ province, id }) => [province, id]),
  );
  const waits: Wait[] = [];
  const last = 118; // The end of June.

  const routeOf = ({ house, award }: Planned): StageName[] => [
    ...(house.kind === "cooperative" ? (["province-review"] as const) : []),
    ...(award === "FLAG_VCA" && house.kind !== "unit" ? (["cluster-vote"] as const) : []),
    "appraisal",
    "council-vote",
    "decision",
  ];
  let queue = plan.nominations.map((one) => ({
    route: routeOf(one),
    allianceId: one.house.kind === "unit" ? national : (alliances.get(one.house.province) ?? ""),
    at: 0,
    opened: Math.floor(chance() * 105),
  }));

  const rhythms = new Map<string, { every: number; takes: number; away: number }>();
  const rhythmOf = (stage: StageName, placeId: string) => {
    const key = `${stage} ${placeId}`;
    const isNational = placeId === national;
    const known = rhythms.get(key) ?? {
      every: oneOf(isNational ? [2, 4, 6, 8] : [1, 1, 2, 2, 3, 4, 6, 8]),
      takes: isNational ? 200 : oneOf([1, 3, 10]),
      away: chance() < 0.15 ? Math.floor(chance() * last) : -100,
    };
    rhythms.set(key, known);
    return known;
  };

  for (let day = 0; day < workingDays.length; day += 1) {
    const here = Map.groupBy(
      queue.filter(({ opened }) => opened < day),
      ({ route, at, allianceId }) => {
        const stage = route[at]!;
        const isLocal = stage === "province-review" || stage === "cluster-vote";
        return `${stage} ${isLocal ? allianceId : national}`;
      },
    );
    for (const [key, waiting] of here) {
      const [stage, placeId] = key.split(" ") as [StageName, string];
      const { every, takes, away } = rhythmOf(stage, placeId);
      if (chance() * every >= 1 || (day >= away && day < away + 12)) continue;
      const taken = waiting.toSorted((one, two) => one.opened - two.opened).slice(0, takes);
      for (const one of taken) {
        const { opened, allianceId } = one;
        const due = opened + stageOf(stage).workingDays;
        waits.push({ awaited: stage, placeId, allianceId, opened, due, answered: day });
        [one.at, one.opened] = [one.at + 1, day];
      }
    }
    queue = queue.filter(({ route, at }) => at < route.length);
  }

  /** What was known on a day, and what became of it. */
  const knownOn = (day: number) => {
    const past = waits
      .filter(({ answered }) => answered <= day)
      .map(({ awaited: stage, allianceId, due, answered }): Past => ({
        stage,
        allianceId,
        advanced: 1,
        returned: 0,
        rejected: 0,
        "not-chosen": 0,
        late: Number(answered > due),
      }));
    const open = waits.filter(({ opened, answered }) => opened <= day && answered > day);
    return {
      past,
      today: workingDays[day]!,
      waiting: open.map((one): Waiting & { readonly late: boolean } => ({
        seasonId: "2021",
        awaited: one.awaited,
        placeId: one.placeId,
        count: 1,
        since: workingDays[one.opened]!,
        due: workingDays[one.due]!,
        late: one.answered > one.due,
      })),
    };
  };
  /** All of it but its last third. */
  return knownOn(Math.floor((last * 2) / 3));
};

/** Mulberry32: the same numbers for the same seed. */
const randomOf = (seed: number) => {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
};
