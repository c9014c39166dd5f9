import { rmSync } from "node:fs";
import type { RequestListener } from "node:http";
import { join } from "node:path";
import { commandLineFor } from "#infra/installation.ts";
import { writeDurably } from "../../emulators/write-durably.ts";
import { StartFailure } from "../../errors.ts";
import { readTextFile } from "../data-folder/state-files.ts";
import { createRefusingListener } from "../gateway/public-server.ts";
import { jsonReply } from "../gateway/reply.ts";
import { sendReply } from "../gateway/send-reply.ts";
import { describeClockJump, readLastBeat } from "../monitoring/downtime-log.ts";
import type { Figure } from "../monitoring/figures.ts";

/** Keeps a server from acting on a wrong date, which would move deadlines for good. */
export type ClockGuard = Disposable & {
  /** Ask before anything that changes data. */
  readonly isTrusted: () => boolean;
  /** Resolves once the clock fits or is confirmed. */
  readonly trusted: () => Promise<void>;
};

/** Backups leave out the files whose names begin with `host.`. */
const confirmationPath = (folder: string) => join(folder, "host.clock.txt");

/** Tells the folder's server, running or not, that the present time is right. */
export const confirmClock = (folder: string): Promise<void> =>
  writeDurably(confirmationPath(folder), String(Date.now()));

const pollMs = 1_000;
/** An alarm that could not be emailed is tried again after this many polls. */
const pollsPerReport = 60;

/** Compares the clock with the last trusted time, which at the start is the folder's last beat. */
export function startClockGuard(folder: string, report: (alarms: readonly Figure[]) => Promise<void>): ClockGuard {
  let trustedAt = readLastBeat(folder);
  let waiting: PromiseWithResolvers<void> | undefined;
  let polls = 0;

  const isTrusted = () => {
    const now = Date.now();
    if (describeClockJump(trustedAt, now) !== undefined) return false;
    trustedAt = now;
    return true;
  };

  const takeConfirmation = () => {
    const text = readTextFile(confirmationPath(folder));
    if (text === undefined) return;
    if (!isTrusted() && describeClockJump(Number(text), Date.now()) === undefined) {
      // The timers of a running server are due in the abandoned future. The next start confirms.
      if (!waiting && Date.now() < (trustedAt ?? 0))
        throw new StartFailure("the earlier date is confirmed: start the server again");
      trustedAt = Date.now();
    }
    rmSync(confirmationPath(folder));
  };

  const poll = () => {
    takeConfirmation();
    const jump = describeClockJump(trustedAt, Date.now());
    if (jump !== undefined) {
      if (polls++ % pollsPerReport === 0) void report([describeAlarm(folder, jump, trustedAt)]);
      return;
    }
    if (polls > 0) {
      console.error("suy-ton: the clock is corrected or confirmed, so the server continues");
      void report([]);
    }
    polls = 0;
    waiting?.resolve();
    waiting = undefined;
  };
  const timer = setInterval(poll, pollMs).unref();

  return {
    isTrusted,
    trusted: () => {
      waiting = Promise.withResolvers();
      const { promise } = waiting;
      poll();
      return promise;
    },
    [Symbol.dispose]: () => {
      clearInterval(timer);
    },
  };
}

const describeAlarm = (folder: string, jump: string, trustedAt = 0): Figure => ({
  name: "ClockWrong",
  description: `The server changes nothing, because ${jump}. Correct the clock, or confirm it with: ${commandLineFor(folder, "go-live")}\nDays between the two`,
  label: "Đồng hồ máy chủ có thể sai. Số ngày chênh lệch",
  periodMinutes: 1,
  value: Math.round((Date.now() - trustedAt) / 86_400_000),
  state: "ALARM",
});

/** Answers every request with a 503 while the clock is in doubt, and keeps a posted form. */
export function withClockGuard(guard: ClockGuard, helpLine: string, next?: RequestListener): RequestListener {
  const refuse = createRefusingListener("clock wrong", helpLine);
  return (request, response) => {
    if (next && guard.isTrusted()) next(request, response);
    else if (request.url === "/healthz") sendReply(request, response, jsonReply(503, { status: "clock-wrong" }));
    else refuse(request, response);
  };
}
