import { createSemaphore, type Semaphore } from "../functions/semaphore.ts";

/** What the gateway takes on at once. Beyond these limits it answers 503. */
export type AdmissionLimits = {
  readonly running: number;
  readonly waiting: number;
  /** Less than `waiting`, so that a burst on one page leaves room for the others. */
  readonly waitingPerFunction: number;
  readonly maxWaitMs: number;
};

/**
 * A running ballot holds its own copy of the session with every voter, so an unbounded burst needs memory in the square
 * of the council's size. A waiting request holds only its body.
 */
const defaultLimits: AdmissionLimits = {
  running: 36,
  waiting: 800,
  waitingPerFunction: 400,
  maxWaitMs: 60_000,
};

/** What a request needs in order to run. */
type Demand = {
  /** The name of a function, or of a group of the host's own paths. */
  readonly queue: string;
  /** How many requests of that queue may run at once. */
  readonly slots: number;
  /** A large body is copied several times on its way into a function, so only one runs at a time. */
  readonly hasLargeBody: boolean;
};

/** Runs `work` when it has its slots. Returns undefined, without running it, if there is no room. */
type Admit = <Result>(demand: Demand, work: () => Promise<Result>) => Promise<Result | undefined>;

/** Creates the gateway's bounded FIFO queues. */
export function createAdmission(overrides: Partial<AdmissionLimits> = {}): Admit {
  const { running, waiting, waitingPerFunction, maxWaitMs } = { ...defaultLimits, ...overrides };
  const places = createSemaphore(running + waiting, { maxWaiters: 0 });
  const largeBodySlot = createSemaphore(1, { maxWaitMs });
  const hostSlots = createSemaphore(running, { maxWaitMs });
  const queues = new Map<string, Semaphore>();

  return async ({ queue, slots, hasLargeBody }, work) => {
    const ownSlots = queues.get(queue) ?? createSemaphore(slots, { maxWaitMs, maxWaiters: waitingPerFunction });
    queues.set(queue, ownSlots);
    using held = new DisposableStack();
    // Scarce slots come first, so that a request occupies no common one while it waits for them.
    for (const needed of [places, ...(hasLargeBody ? [largeBodySlot] : []), ownSlots, hostSlots]) {
      const release = await needed.acquire();
      if (!release) return undefined;
      held.defer(release);
    }
    return await work();
  };
}
