import type { Instant, LocalDate } from "../primitives.ts";
import type { Season } from "../registry/registry.ts";
import { endOfDay } from "../values/dates.ts";
import { dueAfterWorkingDays } from "../values/working-days.ts";

/** The time that the desk has to open a vote or record the meeting. */
const workingDaysAfterCouncil = 5;

/** A later day is more likely a typing mistake, and would hide a forgotten vote. */
const maxMonthsAfterLastDay = 6;

/** Returns the deadline of a council's vote. `ownDue` is the deadline that it has without the council's day. */
export function councilVoteDue({ councilMeets }: Pick<Season, "councilMeets">, ownDue: Instant): Instant {
  if (councilMeets === undefined) return ownDue;

  const afterCouncil = dueAfterWorkingDays(endOfDay(councilMeets), workingDaysAfterCouncil);
  return afterCouncil > ownDue ? afterCouncil : ownDue;
}

export const isAllowedCouncilDay = (day: LocalDate, { opens, closes }: Pick<Season, "closes" | "opens">): boolean =>
  opens <= day && day <= latestCouncilDay(closes);

/** In a month that is too short, it is that month's last day. */
export function latestCouncilDay(closes: LocalDate): LocalDate {
  const date = new Date(closes);
  const [year, month] = [date.getUTCFullYear(), date.getUTCMonth() + maxMonthsAfterLastDay];
  const sameDayMs = Date.UTC(year, month, date.getUTCDate());
  const monthEndMs = Date.UTC(year, month + 1, 0);
  return new Date(Math.min(sameDayMs, monthEndMs)).toISOString().slice(0, 10);
}

/** Enters, moves or clears the day. The same day again is no change, and keeps its author. */
export function withCouncilDay(
  season: Season,
  day: LocalDate | undefined,
  councilDayChange: NonNullable<Season["councilDayChange"]>,
): Season {
  const { councilMeets, ...others } = season;
  if (day === councilMeets) return season;
  return { ...others, ...(day !== undefined && { councilMeets: day }), councilDayChange };
}
