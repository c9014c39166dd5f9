import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import { once } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Instant } from "#schemas/primitives.ts";
import { setEnteredDeadlines } from "#schemas/values/allowed-days.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { setEnteredDaysOff } from "#schemas/values/working-days.ts";

const maxAgeMs = 60_000;

/** Returns a function that loads the entered calendar at most once a minute. Only its first load must succeed. */
export function createCalendarRefresher({ clock, calendar }: Pick<Deps, "clock" | "calendar">): () => Promise<void> {
  let loadedAt: Instant | undefined;
  return async () => {
    const now = clock.now();
    if (loadedAt !== undefined && isFresh(loadedAt, now)) return;

    try {
      // The deadlines are stored with the days off, so that reading them costs no further request.
      const { days, deadlines } = await calendar.load();
      setEnteredDaysOff(days.map(({ date }) => date));
      setEnteredDeadlines(deadlines);
      loadedAt = now;
    } catch (error) {
      if (loadedAt === undefined) throw error;
      reportHandledError(error, "Refresh the calendar");
    }
  };
}

/** A deadline that was entered just before midnight may apply just after it. */
const isFresh = (loadedAt: Instant, now: Instant): boolean =>
  Math.abs(Date.parse(now) - Date.parse(loadedAt)) < maxAgeMs && toLocalDate(loadedAt) === toLocalDate(now);

const getRefresher = once(() => inject([providers.clock, providers.calendar], createCalendarRefresher)(undefined));

/** Does nothing in a function without the table. */
export async function refreshCalendar(): Promise<void> {
  if (process.env["TABLE_NAME"]) await getRefresher()();
}
