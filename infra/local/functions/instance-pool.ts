import type { Handler, LoadedFunction } from "./load-bundle.ts";

/** An LRU pool of loaded functions, one instance each. */
type InstancePool = {
  /**
   * Runs `run` with a function's handler, loading it if needed. The instance is discarded if
   * `shouldDiscard` returns true.
   */
  readonly use: <Result>(
    name: string,
    run: (handler: Handler) => Promise<Result>,
    shouldDiscard?: (result: Result) => boolean,
  ) => Promise<Result>;
  readonly loaded: () => readonly string[];
};

type Instance = { readonly loaded: Promise<LoadedFunction>; users: number };

/**
 * Creates a pool of loaded functions that evicts the least recently used idle ones beyond
 * `maxSize`.
 */
export const createInstancePool = (
  maxSize: number,
  load: (name: string) => Promise<LoadedFunction>,
): InstancePool => {
  // A Map keeps insertion order, so the first entry is the least recently used.
  const pool = new Map<string, Instance>();

  const acquire = (name: string) => {
    const instance = pool.get(name) ?? { loaded: load(name), users: 0 };
    pool.delete(name);
    pool.set(name, instance);
    return instance;
  };

  /** Closes an instance's connections once it is evicted and its last call has ended. */
  const release = (name: string, instance: Instance) => {
    if (instance.users > 0 || pool.get(name) === instance) return;
    instance.loaded.then(
      ({ closeIdleConnections }) => {
        closeIdleConnections();
      },
      () => undefined,
    );
  };

  const trim = () => {
    for (const [name, instance] of pool) {
      if (pool.size <= maxSize) return;
      if (instance.users > 0) continue;
      pool.delete(name);
      release(name, instance);
    }
  };

  return {
    use: async (name, run, shouldDiscard) => {
      const instance = acquire(name);
      instance.users += 1;
      try {
        const { handler } = await instance.loaded.catch((error: unknown) => {
          if (pool.get(name) === instance) pool.delete(name);
          throw error;
        });
        const result = await run(handler);
        // Several calls may time out together. Do not discard a replacement that was loaded
        // meanwhile.
        if (shouldDiscard?.(result) === true && pool.get(name) === instance) pool.delete(name);
        return result;
      } finally {
        instance.users -= 1;
        release(name, instance);
        trim();
      }
    },
    loaded: () => [...pool.keys()],
  };
};
