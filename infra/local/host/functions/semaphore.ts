export type Semaphore = {
  /** Resolves to a release function when a slot is free, or to `undefined` if the caller cannot wait. */
  readonly acquire: () => Promise<(() => void) | undefined>;
};

type WaitLimits = { readonly maxWaitMs?: number; readonly maxWaiters?: number };

/** Creates a FIFO semaphore. By default any number of callers wait for any length of time. */
export function createSemaphore(slots: number, { maxWaitMs, maxWaiters = Infinity }: WaitLimits = {}): Semaphore {
  let taken = 0;
  const waiters = new Set<() => void>();

  const take = () => {
    taken += 1;
    return () => {
      taken -= 1;
      const [wakeNext] = waiters;
      wakeNext?.();
    };
  };

  return {
    acquire: () => {
      if (taken < slots) return Promise.resolve(take());
      if (waiters.size >= maxWaiters) return Promise.resolve(undefined);
      return new Promise((resolve) => {
        const wake = () => {
          clearTimeout(timer);
          waiters.delete(wake);
          resolve(take());
        };
        const expire = () => {
          waiters.delete(wake);
          resolve(undefined);
        };
        const timer = maxWaitMs === undefined ? undefined : setTimeout(expire, maxWaitMs);
        waiters.add(wake);
      });
    },
  };
}
