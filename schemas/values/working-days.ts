import { holidays } from "../catalogue/holidays.ts";
import { stageOf } from "../catalogue/stages.ts";
import type { Instant, LocalDate } from "../primitives.ts";
import type { StageRecord } from "../stage.ts";
import { dayBefore, dayOf, endOfDay } from "./dates.ts";

const dayLength = 86_400_000;

const next = (day: LocalDate): LocalDate =>
  new Date(Date.parse(`${day}T00:00:00Z`) + dayLength).toISOString().slice(0, 10);

const isWeekend = (day: LocalDate): boolean =>
  [0, 6].includes(new Date(`${day}T00:00:00Z`).getUTCDay());

/** Made when somebody first counts days: most of what knows due dates never does. */
let known: ReadonlySet<LocalDate> | undefined;
const daysOff = (): ReadonlySet<LocalDate> => (known ??= allDaysOff());

const allDaysOff = (): ReadonlySet<LocalDate> => {
  const publicHolidays = Object.entries(holidays).flatMap(([year, days]) =>
    days.map((day) => `${year}-${day}`),
  );
  const all = new Set(publicHolidays);
  // One of a weekend is made up for on the next working day (Labour Code, Art. 111(3)).
  for (const holiday of publicHolidays.filter(isWeekend)) {
    let instead = next(holiday);
    while (isWeekend(instead) || all.has(instead)) instead = next(instead);
    all.add(instead);
  }
  return all;
};

/** Whether offices work on a day: Monday to Friday, no public holiday, nor a day off in its place. */
export const isWorkingDay = (day: LocalDate): boolean => !isWeekend(day) && !daysOff().has(day);

/** Whether people are at work: on working days from seven to six. Whatever can wait is not asked at night. */
export const isWorkingHour = (now: Instant): boolean => {
  const hour = (new Date(now).getUTCHours() + 7) % 24;
  return isWorkingDay(dayOf(now)) && hour >= 7 && hour < 18;
};

/** When people are at work next: now, or at seven in the morning of the next working day. */
export const atWork = (now: Instant): Instant => {
  if (isWorkingHour(now)) return now;
  let day = next(now.slice(0, 10)); // Midnight in UTC is seven in the morning here.
  while (!isWorkingDay(day)) day = next(day);
  return `${day}T00:00:00.000Z`;
};

/** The end of the last of so many working days after the day of a moment. */
export const dueAfter = (from: Instant, workingDays: number): Instant => {
  let day = dayOf(from);
  for (let left = workingDays; left > 0;) {
    day = next(day);
    if (isWorkingDay(day)) left -= 1;
  }
  return endOfDay(day);
};

/** Eight in the morning in Vietnam, so many working days before the day of a moment. */
export const morningBefore = (due: Instant, workingDays: number): Instant => {
  let day = dayOf(due);
  for (let left = workingDays; left > 0;) {
    day = dayBefore(day);
    if (isWorkingDay(day)) left -= 1;
  }
  return `${day}T01:00:00.000Z`;
};

/** Working days from the day of one moment to that of another; negative when it has passed. */
export const workingDaysBetween = (from: Instant, to: Instant): number => {
  const [start, end] = [dayOf(from), dayOf(to)];
  const [early, late, sign] = start <= end ? [start, end, 1] : [end, start, -1];
  let count = 0;
  for (let day = early; day < late;) {
    day = next(day);
    if (isWorkingDay(day)) count += 1;
  }
  return count * sign;
};

/**
 * Seconds that a workflow waits for so many working days: weekends and a long Tết included, so that
 * it never wakes before the due date by more than an escalation can mend.
 */
export const secondsFor = (workingDays: number): number =>
  (Math.ceil((workingDays * 7) / 5) + 3) * (dayLength / 1000);

const leastWorkingDays = 5;

/**
 * Until when a stage waits for whoever gets it late, or gets it back: until its due day, and for five
 * working days at least, but never longer than the stage itself gives.
 */
export const lateDue = (
  { stage, due }: Pick<StageRecord, "stage" | "due">,
  at: Instant,
): Instant => {
  const least = dueAfter(at, Math.min(leastWorkingDays, stageOf(stage).workingDays));
  return due > least ? due : least;
};
