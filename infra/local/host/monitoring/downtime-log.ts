import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { Outage } from "#schemas/runtime/operation.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { createPersistentClock } from "../clock.ts";
import { readTextFile } from "../data-folder/state-files.ts";

const Stored = z.object({
  /** When the host was last running, in epoch milliseconds of its own clock. */
  seenAt: z.number(),
  /** Outages that the table does not have yet. */
  unreported: z.array(Outage),
});

/** A restart within this time loses no ballot: a browser's request would still be waiting. */
const minOutageMs = 10_000;

/** A longer gap means that the computer slept, the process was stopped, or network time has corrected the clock. */
const maxGapMs = 60_000;

const maxBehindMs = 86_400_000;
/** Longer than an office closes for Tết, or a repair takes. */
const maxAheadMs = 45 * 86_400_000;

const logPath = (folder: string) => join(folder, "downtime.json");

/** When a host last ran on this folder, in epoch milliseconds. */
export const readLastBeat = (folder: string): number | undefined => readStored(logPath(folder))?.seenAt;

/** Names both dates if they are too far apart for the clock to be believed. */
export function describeClockJump(lastBeat: number | undefined, now: number): string | undefined {
  if (lastBeat === undefined) return undefined;
  const isPlausible = now >= lastBeat - maxBehindMs && now <= lastBeat + maxAheadMs;
  if (isPlausible) return undefined;

  const [today, lastDay] = [now, lastBeat].map((time) => toLocalDate(new Date(time).toISOString()));
  return `the clock says ${today}, but the system last ran on ${lastDay}`;
}

/** Records when the host was off or could not take ballots. Moving its clock is no downtime. */
export type DowntimeLog = {
  /** Notes that the host is running now. */
  readonly beat: () => void;
  /** Adds an outage that began at `from` and lasts until now. */
  readonly add: (from: number) => void;
  /**
   * Adds an outage if the machine's clock has leapt since the last call, or since the log was opened. Returns whether
   * it has. Call it every few seconds, but only while the clock is trusted.
   */
  readonly noteGap: () => boolean;
  readonly unreported: () => readonly Outage[];
  readonly markReported: (outages: readonly Outage[]) => void;
};

/** Opens a data folder's downtime log. The time since its last beat is an outage. */
function openDowntimeLog(folder: string, now: () => number): DowntimeLog {
  const path = logPath(folder);
  const stored = readStored(path);
  let unreported = stored?.unreported ?? [];

  // Not flushed to disk: it is written often, and an older beat only lengthens the outage.
  const beat = () => {
    writeFileSync(`${path}.draft`, JSON.stringify({ seenAt: now(), unreported }), { mode: 0o600 });
    renameSync(`${path}.draft`, path);
  };

  const add = (fromMs: number) => {
    const [from, to] = [new Date(fromMs).toISOString(), new Date(now()).toISOString()];
    if (now() - fromMs >= minOutageMs)
      unreported = [...unreported.filter((outage) => outage.from !== from), { from, to }];
    beat();
  };

  let lookedAt = Date.now();
  const noteGap = () => {
    const gapMs = Date.now() - lookedAt;
    lookedAt += gapMs;
    if (gapMs <= maxGapMs) return false;

    // A machine without a clock battery may start at a time before its last beat.
    const ranUntil = stored && stored.seenAt < now() ? stored.seenAt : 0;
    add(Math.max(now() - gapMs, ranUntil));
    return true;
  };

  const jump = describeClockJump(stored?.seenAt, now());
  if (jump !== undefined) console.error(`suy-ton: ${jump}`);
  add(stored?.seenAt ?? now());

  return {
    beat,
    add,
    noteGap,
    unreported: () => unreported,
    markReported: (outages) => {
      unreported = unreported.filter((outage) => !outages.includes(outage));
      if (outages.length > 0) beat();
    },
  };
}

/**
 * Opens a data folder's clock and downtime log. Moving the clock writes a beat, so that the skipped time does not count
 * as an outage after a crash.
 */
export function openClockWithDowntimeLog(folder: string, startAt: number | undefined, mayRunTimers?: () => boolean) {
  const opened: { downtime?: DowntimeLog } = {};
  const clock = createPersistentClock(folder, startAt, () => opened.downtime?.beat(), mayRunTimers);
  opened.downtime = openDowntimeLog(folder, clock.now);
  return { clock, downtime: opened.downtime };
}

function readStored(path: string): z.infer<typeof Stored> | undefined {
  const text = readTextFile(path);
  try {
    return text === undefined ? undefined : Stored.parse(JSON.parse(text));
  } catch {
    console.error(`suy-ton: ${path} is corrupt, so open votes are not extended for this downtime`);
    return undefined;
  }
}
