// Preloaded into a server, whose clock has no route that moves it. SIGUSR2 makes a minute pass at once.

const minuteMs = 60_000;

const { now } = Date;
let offsetMs = Number(new URL(import.meta.url).searchParams.get("offsetMs"));
Date.now = () => now() + offsetMs;

type Pending = { readonly dueAt: number; readonly run: () => void };

const pending = new Map<NodeJS.Timeout, Pending>();
const real = { setTimeout, clearTimeout };

function setTrackedTimeout(callback: (...args: unknown[]) => void, delayMs = 0, ...args: unknown[]): NodeJS.Timeout {
  const run = () => {
    pending.delete(timer);
    callback(...args);
  };
  const timer = real.setTimeout(run, delayMs);
  pending.set(timer, { dueAt: Date.now() + delayMs, run });
  return timer;
}

function clearTrackedTimeout(timer: NodeJS.Timeout): void {
  pending.delete(timer);
  real.clearTimeout(timer);
}

/** Only background timers run early. The others limit work in progress, which must not time out. */
function skipMinute(): void {
  offsetMs += minuteMs;

  const due = [...pending].filter(([timer, { dueAt }]) => !timer.hasRef() && dueAt <= Date.now());
  for (const [timer, { run }] of due) {
    real.clearTimeout(timer);
    run();
  }
}

Object.assign(globalThis, { setTimeout: setTrackedTimeout, clearTimeout: clearTrackedTimeout });
process.on("SIGUSR2", skipMinute);
