import { listHolidays } from "../catalogue/holidays.ts";
import { type TimedWait, workingDayLimits } from "../catalogue/stages.ts";
import type { StageRecord } from "../nominations/stage.ts";
import type { Instant, LocalDate } from "../primitives.ts";
import { getAllowedDays } from "./allowed-days.ts";
import { toLocalDate, endOfDay } from "./dates.ts";

const msPerDay = 86_400_000;

/** Days since 1970-01-01. Counting with numbers is many times faster than with date strings. */
type DayNumber = number;

const toDayNumber = (day: LocalDate): DayNumber => Date.parse(`${day}T00:00:00Z`) / msPerDay;
const toDate = (day: DayNumber): LocalDate => new Date(day * msPerDay).toISOString().slice(0, 10);

/** Day 0 was a Thursday. */
const isWeekend = (day: DayNumber): boolean => day % 7 === 2 || day % 7 === 3;

/** Computed lazily, because most functions that import this module never count days. */
let cachedDaysOff: ReadonlySet<DayNumber> | undefined;
const daysOff = (): ReadonlySet<DayNumber> => (cachedDaysOff ??= computeDaysOff());

function computeDaysOff(): ReadonlySet<DayNumber> {
  const publicHolidays = listHolidays().map(toDayNumber);
  const all = new Set(publicHolidays);
  // A holiday on a weekend moves to the next working day (Labour Code, Art. 111(3)).
  for (const holiday of publicHolidays.filter(isWeekend)) {
    let dayInLieu = holiday + 1;
    while (isWeekend(dayInLieu) || all.has(dayInLieu)) dayInLieu += 1;
    all.add(dayInLieu);
  }
  return all;
}

let enteredDaysOff: ReadonlySet<DayNumber> = new Set();

/** Replaces the days that administrators have entered, and returns a function that undoes it. */
export function setEnteredDaysOff(days: readonly LocalDate[]): () => void {
  const previous = enteredDaysOff;
  enteredDaysOff = new Set(days.map(toDayNumber));
  return () => {
    enteredDaysOff = previous;
  };
}

export const isEnteredDayOff = (day: LocalDate): boolean => enteredDaysOff.has(toDayNumber(day));

const isOff = (day: DayNumber): boolean => daysOff().has(day) || enteredDaysOff.has(day);
const isWorked = (day: DayNumber): boolean => !isWeekend(day) && !isOff(day);

/** Whether a date is off for another reason than the weekend. */
export const isHoliday = (day: LocalDate): boolean => isOff(toDayNumber(day));

export const listWeekdaysOff = (from: LocalDate, until: LocalDate): LocalDate[] =>
  [...new Set([...daysOff(), ...enteredDaysOff])]
    .filter((day) => !isWeekend(day))
    .map(toDate)
    .filter((day) => from <= day && day <= until)
    .toSorted();

/** Moves `count` working days forwards (`step` 1) or backwards (`step` -1). */
function moveByWorkingDays(from: LocalDate, count: number, step: 1 | -1): LocalDate {
  let day = toDayNumber(from);
  for (let left = count; left > 0;) {
    day += step;
    if (isWorked(day)) left -= 1;
  }
  return toDate(day);
}

/** Whether a date is Monday to Friday and not a public holiday, a day in lieu of one, or an entered day off. */
export const isWorkingDay = (day: LocalDate): boolean => isWorked(toDayNumber(day));

/** Whether a timestamp is between 07:00 and 18:00 Vietnam time on a working day. */
export function isWorkingHour(now: Instant): boolean {
  const hour = (new Date(now).getUTCHours() + 7) % 24;
  return isWorkingDay(toLocalDate(now)) && hour >= 7 && hour < 18;
}

/** Returns `now` during working hours, otherwise 07:00 Vietnam time on the next working day. */
export function nextWorkingTime(now: Instant): Instant {
  if (isWorkingHour(now)) return now;
  const day = moveByWorkingDays(now.slice(0, 10), 1, 1); // Midnight UTC is 07:00 in Vietnam.
  return `${day}T00:00:00.000Z`;
}

/** A working day lasts from 07:00 to 18:00. */
export const workingDaySeconds = 11 * 3600;

const workingDayEndMs = (time: Instant): number => Date.parse(`${toLocalDate(time)}T18:00:00+07:00`);

/** Returns the moment, in working hours, at which `seconds` of working time have passed. */
export function addWorkingSeconds(from: Instant, seconds: number): Instant {
  let start = nextWorkingTime(from);
  for (let leftMs = seconds * 1000; ;) {
    const availableMs = workingDayEndMs(start) - Date.parse(start);
    if (leftMs < availableMs) return new Date(Date.parse(start) + leftMs).toISOString();
    leftMs -= availableMs;
    start = nextWorkingTime(new Date(workingDayEndMs(start)).toISOString());
  }
}

/** Counts the seconds of working time between two timestamps. Zero if `to` is earlier. */
export function workingSecondsBetween(from: Instant, to: Instant): number {
  let totalMs = 0;
  for (let start = nextWorkingTime(from); start < to;) {
    const endMs = workingDayEndMs(start);
    totalMs += Math.min(endMs, Date.parse(to)) - Date.parse(start);
    start = nextWorkingTime(new Date(endMs).toISOString());
  }
  return totalMs / 1000;
}

/** Returns 17:00 Vietnam time, the usual closing time of a vote. */
export const closeOfBusiness = (day: LocalDate): Instant => `${day}T10:00:00.000Z`;

/** Moves a computed deadline that falls outside working hours to the next close of business. */
export const deadlineInWorkingHours = (deadline: Instant): Instant =>
  isWorkingHour(deadline) ? deadline : closeOfBusiness(toLocalDate(nextWorkingTime(deadline)));

/** Returns the end of the day that is `workingDays` working days after `from`. */
export const dueAfterWorkingDays = (from: Instant, workingDays: number): Instant =>
  endOfDay(moveByWorkingDays(toLocalDate(from), workingDays, 1));

/** Returns the deadline of a stage or a correction that began at `since`. */
export const dueOfWait = (wait: TimedWait, since: Instant): Instant =>
  dueAfterWorkingDays(since, getAllowedDays(wait, since));

/** Returns 08:00 Vietnam time on the day that is `workingDays` working days before `due`. */
export const morningBeforeDue = (due: Instant, workingDays: number): Instant =>
  `${moveByWorkingDays(toLocalDate(due), workingDays, -1)}T01:00:00.000Z`;

/**
 * Returns 07:00 Vietnam time, when daily digests go out, on the day that is `workingDays` working days after `due`, or
 * before it if negative.
 */
export function workingDayStart(due: Instant, workingDays: number): Instant {
  const moment = workingDays < 0 ? morningBeforeDue(due, -workingDays) : dueAfterWorkingDays(due, workingDays);
  return `${toLocalDate(moment)}T00:00:00.000Z`;
}

/** Counts the working days between the dates of two timestamps. Negative if `to` is earlier. */
export function workingDaysBetween(from: Instant, to: Instant): number {
  const [start, end] = [toDayNumber(toLocalDate(from)), toDayNumber(toLocalDate(to))];
  const [early, late, sign] = start <= end ? [start, end, 1] : [end, start, -1];
  let count = 0;
  for (let day = early + 1; day <= late; day += 1) if (isWorked(day)) count += 1;
  return count * sign;
}

/** Covers the rest of the day on which a wait begins, and the weekend in a part of a week. */
const spareDays = 3;

/** Returns a workflow timeout that outlasts these working days from any moment, unless holidays fall among them. */
export const workingDaysToTimeoutSeconds = (workingDays: number): number =>
  (Math.ceil((workingDays * 7) / 5) + spareDays) * (msPerDay / 1000);

/** The first timeout of a restarted execution, whose stage has already used some of its time. */
export const restartTimeoutSeconds = workingDaysToTimeoutSeconds(workingDayLimits.min);

/** The least time that a holder gets who receives a stage late. */
export const minWorkingDays = 5;

export type TimedStage = Pick<StageRecord, "due" | "kind" | "openedAt" | "stage">;

/**
 * Returns the due date for a holder who receives a stage late or gets it back: the original one, extended to leave five
 * working days, or the wait's full allowance if that is shorter.
 */
export function extendedDueDate(stage: TimedStage, at: Instant, allowedDays: number = getStageDays(stage)): Instant {
  const earliestDue = dueAfterWorkingDays(at, Math.min(minWorkingDays, allowedDays));
  return stage.due > earliestDue ? stage.due : earliestDue;
}

/** The record of a correction names the stage that returned the dossier, but has days of its own. */
const getStageDays = ({ kind, stage, openedAt }: TimedStage): number =>
  getAllowedDays(kind === "revision" ? "revision" : stage, openedAt);
