import type { FunctionSpec } from "#functions/manifest.ts";
import type { VirtualClock } from "./clock.ts";

type Run = (name: string, payload: string) => Promise<unknown>;

/**
 * Runs scheduled functions on the virtual clock, at whole multiples of their period so that a restart neither repeats
 * nor shifts them. Returns a function that stops them.
 */
export function startSchedules(
  functions: Readonly<Record<string, FunctionSpec>>,
  clock: VirtualClock,
  run: Run,
): () => void {
  const cancels = Object.entries(functions).flatMap(([name, { on }]) =>
    typeof on === "object" && "schedule" in on
      ? [repeatEvery(parseRateMinutes(on.schedule) * minuteMs, clock, () => run(name, scheduledEvent(clock.now())))]
      : [],
  );
  return () => {
    for (const cancel of cancels) cancel();
  };
}

function repeatEvery(period: number, clock: VirtualClock, run: () => Promise<unknown>) {
  let cancel: () => void = () => undefined;
  const arm = () => {
    cancel = clock.at(findNextRun(period, clock), async () => {
      arm();
      await run();
    });
  };
  arm();
  return () => {
    cancel();
  };
}

/**
 * During a long clock advance, a function runs only daily at 07:00 Vietnam time, and at its last due time. An idle
 * advance leaves out the daily runs too. Any advance leaves out the runs of a function that is due every minute,
 * because there would be hundreds.
 */
function findNextRun(period: number, clock: VirtualClock): number {
  const now = clock.now();
  const { from, to, isIdle = false } = clock.currentAdvance() ?? { from: now, to: now };
  const last = Math.floor(to / period) * period;
  if (period === minuteMs && last > now) return last;
  if (to - from <= longAdvanceMs || last <= now) return nextMultiple(now, period);
  return isIdle ? last : Math.min(nextMultiple(now, Math.max(period, dayMs)), last);
}

const minuteMs = 60_000;
const longAdvanceMs = 21_600_000;
const dayMs = 86_400_000;

/** Returns the first multiple of `period` after a time. */
const nextMultiple = (time: number, period: number) => (Math.floor(time / period) + 1) * period;

const parseRateMinutes = (schedule: string) => Number(/\d+/.exec(schedule)?.[0] ?? 15);

const scheduledEvent = (now: number) =>
  JSON.stringify({
    "detail-type": "Scheduled Event",
    source: "aws.events",
    time: new Date(now).toISOString(),
    detail: {},
  });
