import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import { once } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { setEnteredDaysOff } from "#schemas/values/working-days.ts";

const maxAgeMs = 60_000;

/** Returns a function that loads the entered days off at most once a minute. Only its first load must succeed. */
export function createCalendarRefresher({ clock, daysOff }: Pick<Deps, "clock" | "daysOff">): () => Promise<void> {
  let loadedAtMs: number | undefined;
  return async () => {
    const nowMs = Date.parse(clock.now());
    const isFresh = loadedAtMs !== undefined && Math.abs(nowMs - loadedAtMs) < maxAgeMs;
    if (isFresh) return;

    try {
      const { days } = await daysOff.load();
      setEnteredDaysOff(days.map(({ date }) => date));
      loadedAtMs = nowMs;
    } catch (error) {
      if (loadedAtMs === undefined) throw error;
      reportHandledError(error, "Refresh the days off");
    }
  };
}

const getRefresher = once(() => inject([providers.clock, providers.daysOff], createCalendarRefresher)(undefined));

/** Does nothing in a function without the table. */
export async function refreshCalendar(): Promise<void> {
  if (process.env["TABLE_NAME"]) await getRefresher()();
}
