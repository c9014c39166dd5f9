type Semaphore = {
  /** Resolves to a release function when a slot is free, or to `undefined` on timeout. */
  readonly acquire: () => Promise<(() => void) | undefined>;
};

/** Creates a FIFO semaphore with `slots` slots, for which callers wait at most `timeoutMs`. */
export const createSemaphore = (slots: number, timeoutMs: number): Semaphore => {
  let taken = 0;
  const waiters = new Set<() => void>();

  const release = () => {
    taken -= 1;
    const [next] = waiters;
    next?.();
  };
  const start = () => {
    taken += 1;
    return release;
  };

  return {
    acquire: () =>
      taken < slots
        ? Promise.resolve(start())
        : new Promise((resolve) => {
            const wake = () => {
              clearTimeout(timer);
              waiters.delete(wake);
              resolve(start());
            };
            const timer = setTimeout(() => {
              waiters.delete(wake);
              resolve(undefined);
            }, timeoutMs);
            waiters.add(wake);
          }),
  };
};
