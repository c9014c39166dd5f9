import { join } from "node:path";
import { StartFailure } from "../errors.ts";
import { readTextFile, writeFileAtomically } from "./data-folder/state-files.ts";
type Timer = { readonly due: number; readonly order: number; readonly run: () => unknown };

type AdvanceOptions = {
  /** The caller knows that nothing waits meanwhile, so scheduled functions need not run daily. */
  readonly isIdle?: boolean;
};

/** The embedded host's clock: real time plus an offset that can be advanced manually. */
export type VirtualClock = {
  /** Epoch milliseconds, as the functions and the workflow engine see them. */
  readonly now: () => number;
  /** Schedules `run` once at `due` (epoch milliseconds). Returns a function that cancels it. */
  readonly at: (due: number, run: () => unknown) => () => void;
  /** Moves the clock forward, running due timers in order and awaiting each before the next. */
  readonly advance: (milliseconds: number, options?: AdvanceOptions) => Promise<void>;
  /** Milliseconds added to real time so far. Persist this to continue after a restart. */
  readonly offset: () => number;
  /** The advance in progress, in epoch milliseconds. */
  readonly currentAdvance: () => (AdvanceOptions & { readonly from: number; readonly to: number }) | undefined;
  /** Milliseconds skipped within the last real minute, perhaps while a request was in flight. */
  readonly recentlySkippedMs: () => number;
  readonly stop: () => void;
};

const maxTimeoutMs = 2 ** 31 - 1;
const recentMs = 60_000;
const pausedPollMs = 1_000;

/** Creates a clock that runs `startOffset` milliseconds ahead of real time. Its timers wait for `mayRunTimers`. */
export function createVirtualClock(startOffset = 0, mayRunTimers = (): boolean => true): VirtualClock {
  const timers = new Set<Timer>();
  const running = new Set<Promise<void>>();
  let offset = startOffset;
  let order = 0;
  let alarm: NodeJS.Timeout | undefined;
  let advancing: Promise<unknown> = Promise.resolve();
  let currentAdvance: ReturnType<VirtualClock["currentAdvance"]>;
  let skips: readonly { readonly realTime: number; readonly ms: number }[] = [];

  const now = () => Date.now() + offset;
  const recentSkips = () => skips.filter(({ realTime }) => Date.now() - realTime < recentMs);
  const skipTo = (time: number) => {
    const ms = time - now();
    if (ms <= 0) return;
    offset += ms;
    skips = [...recentSkips(), { realTime: Date.now(), ms }];
  };
  const earliestTimer = () => [...timers].sort((a, b) => a.due - b.due || a.order - b.order).at(0);

  const run = async (timer: Timer) => {
    try {
      await timer.run();
    } catch (error) {
      console.error("a timer failed", error);
    }
  };
  const fire = async (timer: Timer) => {
    timers.delete(timer);
    const done = run(timer);
    running.add(done);
    await done;
    running.delete(done);
  };

  const rearm = () => {
    clearTimeout(alarm);
    const next = earliestTimer();
    if (!next) return;
    const wait = mayRunTimers() ? Math.min(Math.max(next.due - now(), 0), maxTimeoutMs) : pausedPollMs;
    alarm = setTimeout(() => {
      const due = mayRunTimers() ? [...timers].filter((timer) => timer.due <= now()) : [];
      void Promise.all(due.map(fire)).then(rearm);
      rearm(); // A slow timer must not delay those that fall due while it runs.
    }, wait);
    alarm.unref();
  };

  const advanceTo = async (target: number, options?: AdvanceOptions) => {
    currentAdvance = { ...options, from: now(), to: target };
    for (;;) {
      // Wait for timers that already fired in real time, or an in-flight request would appear to take days.
      // More may fire during that wait.
      while (running.size > 0) await Promise.all(running);
      const next = earliestTimer();
      if (!next || next.due > target) break;
      skipTo(next.due);
      await fire(next);
    }
    skipTo(target);
    currentAdvance = undefined;
    rearm();
  };

  return {
    now,
    offset: () => offset,
    currentAdvance: () => currentAdvance,
    recentlySkippedMs: () => recentSkips().reduce((sum, { ms }) => sum + ms, 0),
    at: (due, run) => {
      const timer = { due, order: order++, run };
      timers.add(timer);
      rearm();
      return () => {
        timers.delete(timer);
      };
    },
    advance: (milliseconds, options) => {
      const done = advancing.then(() => advanceTo(now() + milliseconds, options));
      advancing = done.catch(() => undefined);
      return done;
    },
    stop: () => {
      clearTimeout(alarm);
      timers.clear();
    },
  };
}

/**
 * Creates a virtual clock whose offset is stored in the data folder, so it survives restarts. The offset is saved
 * before each due timer runs, so no record is ever dated in the future. `beforeSave` runs whenever a changed offset is
 * about to be saved.
 */
export function createPersistentClock(
  folder: string,
  startAt?: number,
  beforeSave?: () => void,
  mayRunTimers?: () => boolean,
): VirtualClock {
  const path = join(folder, "clock.txt");
  let savedOffset = readOffset(path);
  const clock = createVirtualClock(savedOffset ?? (startAt === undefined ? 0 : startAt - Date.now()), mayRunTimers);

  const saveOffset = () => {
    const offset = clock.offset();
    if (offset === savedOffset) return;
    beforeSave?.();
    writeFileAtomically(path, String(offset));
    savedOffset = offset;
  };
  saveOffset();

  return {
    ...clock,
    at: (due, run) =>
      clock.at(due, () => {
        saveOffset();
        return run();
      }),
    advance: async (milliseconds, options) => {
      await clock.advance(milliseconds, options);
      saveOffset();
    },
  };
}

function readOffset(path: string): number | undefined {
  const text = readTextFile(path);
  if (text === undefined) return undefined;
  const offset = Number(text);
  if (text.trim() !== "" && Number.isFinite(offset)) return offset;
  throw new StartFailure(`${path} is corrupt: it should hold the milliseconds added to real time`);
}
