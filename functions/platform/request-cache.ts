import { AsyncLocalStorage } from "node:async_hooks";

/**
 * Memoises a factory: the value is created on first use and lives as long as the Lambda instance. It is kept per
 * environment, because the embedded host runs all functions on one copy of the code.
 */
export function once<Value>(create: () => Value): () => Value {
  const byEnv = new WeakMap<object, Value>();
  return () => byEnv.getOrInsertComputed(process.env, () => create());
}

/**
 * The cache keys of the current request or step. `records` is replaced after every write, and `registry` after a write
 * to the registry.
 */
const cacheScopes = new AsyncLocalStorage<{ records: object; registry: object }>();

/** Runs a request or step with its own read cache, which `createCachedReader` uses. */
export const withRequestCache = <Result>(run: () => Promise<Result>): Promise<Result> =>
  cacheScopes.run({ records: {}, registry: {} }, run);

/** Identifies the current request or step. Undefined outside `withRequestCache`. */
export const getRequestScope = (): object | undefined => cacheScopes.getStore();

/** Limits cached rows per reader, because a sweep reads without bound and a list may cover the whole country. */
const maxCachedRows = 5_000;

export type CachedReader<Result> = {
  (key: string, read: () => Promise<Result>): Promise<Result>;
  readonly forget: (keyPrefix: string) => void;
};

/**
 * Creates a reader that caches results by key within the current request. `kind` selects what invalidates it: any write
 * (`records`) or only a registry write (`registry`). Outside `withRequestCache` nothing is cached.
 */
export function createCachedReader<Result>(
  countRows: (result: Result) => number = () => 1,
  kind: "records" | "registry" = "records",
): CachedReader<Result> {
  const caches = new WeakMap<object, { results: Map<string, Promise<Result>>; rows: number }>();
  const readCached = (key: string, read: () => Promise<Result>): Promise<Result> => {
    const scope = cacheScopes.getStore();
    if (!scope) return read();
    const cache = caches.get(scope[kind]) ?? {
      results: new Map<string, Promise<Result>>(),
      rows: 0,
    };
    caches.set(scope[kind], cache);
    const hit = cache.results.get(key);
    if (hit) return hit;
    const result = read();
    cache.results.set(key, result);
    result.then(
      (value) => {
        cache.rows += countRows(value);
        if (cache.rows <= maxCachedRows) return;
        cache.results.clear();
        cache.rows = 0;
      },
      // Failures are not cached.
      () => cache.results.delete(key),
    );
    return result;
  };

  const forget = (keyPrefix: string): void => {
    const scope = cacheScopes.getStore();
    const results = scope && caches.get(scope[kind])?.results;
    if (!results) return;
    for (const key of results.keys()) if (key.startsWith(keyPrefix)) results.delete(key);
  };
  return Object.assign(readCached, { forget });
}

/**
 * Reads a version that guards other rows, and drops what the request has cached. A row that was read before the version
 * could lack a change that the version already counts, and the write would then pass its condition.
 */
export async function readGuard<Guard>(read: () => Promise<Guard>): Promise<Guard> {
  const guard = await read();
  invalidateRequestCache();
  return guard;
}

/** Drops cached reads after a write. Registry entries are kept if `includeRegistry` is false. */
export function invalidateRequestCache(includeRegistry = true): void {
  const scope = cacheScopes.getStore();
  if (!scope) return;
  scope.records = {};
  if (includeRegistry) scope.registry = {};
}
