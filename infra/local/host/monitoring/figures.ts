import { awsOnlyMetrics, monitors, type Monitor } from "#infra/monitors.ts";

export type Figure = Pick<Monitor, "name" | "description" | "label" | "periodMinutes" | "alarm"> & {
  /** Over the last period. Absent for a metric that exists only on AWS. */
  readonly value?: number;
  /** Absent for a figure without an alarm, or without a value. */
  readonly state?: "OK" | "ALARM";
  /** When the value last exceeded its threshold, which shows a fault that has since passed. */
  readonly lastAlarmAt?: string;
};

/** The embedded host's stand-in for CloudWatch. It keeps the metrics in memory. */
export type FigureStore = {
  readonly record: (metric: string, value?: number) => void;
  readonly figures: () => readonly Figure[];
};

const minuteMs = 60_000;

/** Creates a store that evaluates every monitor over the period that ends at `now`. */
export function createFigureStore(now: () => number): FigureStore {
  const series = monitors.map((monitor) => trackMonitor(monitor, now));
  return {
    record: (metric, value = 1) => {
      for (const { metrics, add } of series) if (metrics.has(metric)) add(value);
    },
    figures: () => series.map(({ read }) => read()),
  };
}

function trackMonitor(monitor: Monitor, now: () => number) {
  const { name, description, label, metrics, statistic, periodMinutes, alarm } = monitor;
  const combine = (a: number, b: number) => (statistic === "Sum" ? a + b : Math.max(a, b));
  const valueByMinute = new Map<number, number>();
  let lastDataAt = now();
  let lastAlarmAt: string | undefined;

  const currentValue = () => {
    const oldest = Math.floor(now() / minuteMs) - periodMinutes;
    for (const minute of valueByMinute.keys()) if (minute < oldest) valueByMinute.delete(minute);
    return [...valueByMinute.values()].reduce(combine, 0);
  };
  const isFiring = (value: number) =>
    alarm !== undefined &&
    ("above" in alarm ? value > alarm.above : now() - lastDataAt > alarm.silentPeriods * periodMinutes * minuteMs);

  return {
    metrics: new Set<string>(metrics),
    add: (value: number) => {
      lastDataAt = now();
      const minute = Math.floor(lastDataAt / minuteMs);
      valueByMinute.set(minute, combine(valueByMinute.get(minute) ?? 0, value));
      if (isFiring(currentValue())) lastAlarmAt = new Date(lastDataAt).toISOString();
    },
    read: (): Figure => {
      const described = { name, description, label, periodMinutes, ...(alarm && { alarm }) };
      if (metrics.some((metric) => awsOnlyMetrics.includes(metric))) return described;
      const value = currentValue();
      return {
        ...described,
        value,
        ...(alarm && { state: isFiring(value) ? "ALARM" : "OK" }),
        ...(lastAlarmAt !== undefined && { lastAlarmAt }),
      };
    },
  };
}
