import type { Handler, LoadedFunction } from "./load-bundle.ts";

type InstancePool = {
  /**
   * Runs `run` with a function's handler, loading it if needed. The instance is discarded if `shouldDiscard` returns
   * true.
   */
  readonly use: <Result>(
    name: string,
    run: (handler: Handler) => Promise<Result>,
    shouldDiscard?: (result: Result) => boolean,
  ) => Promise<Result>;
};

type Instance = { readonly loaded: Promise<LoadedFunction>; users: number };

/** Keeps one instance of each function, from its first call until it is discarded. */
export function createInstancePool(load: (name: string) => Promise<LoadedFunction>): InstancePool {
  const pool = new Map<string, Instance>();

  return {
    use: async (name, run, shouldDiscard) => {
      const instance = pool.getOrInsertComputed(name, () => ({ loaded: load(name), users: 0 }));
      // Several calls may time out together. Do not discard a replacement that was loaded meanwhile.
      const discard = () => pool.get(name) === instance && pool.delete(name);
      const { handler, closeIdleConnections } = await instance.loaded.catch((error: unknown) => {
        discard();
        throw error;
      });
      instance.users += 1;
      try {
        const result = await run(handler);
        if (shouldDiscard?.(result) === true) discard();
        return result;
      } finally {
        instance.users -= 1;
        if (instance.users === 0 && pool.get(name) !== instance) closeIdleConnections();
      }
    },
  };
}
