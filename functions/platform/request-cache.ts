import { AsyncLocalStorage } from "node:async_hooks";
import type { Clock } from "../ports/system.ts";

/**
 * Memoises a factory: the value is created on first use and lives as long as the Lambda instance.
 * It is kept per environment, because the embedded host runs all functions on one copy of the code.
 */
export const once = <Value>(create: () => Value): (() => Value) => {
  const byEnv = new WeakMap<object, { readonly value: Value }>();
  return () => {
    const { env } = process;
    const cached = byEnv.get(env) ?? { value: create() };
    byEnv.set(env, cached);
    return cached.value;
  };
};

/**
 * The cache keys of the current request or step. `seen` is replaced after every write, and `who`
 * after a write to the registry.
 */
const cacheScopes = new AsyncLocalStorage<{ seen: object; who: object }>();

/** Runs a request or step with its own read cache, which `createCachedReader` uses. */
export const withRequestCache = <Result>(run: () => Promise<Result>): Promise<Result> =>
  cacheScopes.run({ seen: {}, who: {} }, run);

/** Identifies the current request or step. Undefined outside `withRequestCache`. */
export const getRequestScope = (): object | undefined => cacheScopes.getStore();

const maxAgeMs = 60_000;

/** The cache key that the instance's requests share, and when it was made. */
const recent = /* @__PURE__ */ once((): { key?: { readonly sinceMs: number } } => ({}));

/**
 * Runs reads whose results may be up to a minute old, because the warm instance keeps them. Use it
 * only for data that never changes, or registry data that is only displayed.
 *
 * @example
 * const changes = await withRecentReads(clock, registry.listLegalChanges);
 */
export function withRecentReads<Result>(
  clock: Clock,
  read: () => Promise<Result>,
): Promise<Result> {
  if (!cacheScopes.getStore()) return read();
  const nowMs = Date.parse(clock.now());
  const shared = recent();
  if (!shared.key || Math.abs(nowMs - shared.key.sinceMs) >= maxAgeMs)
    shared.key = { sinceMs: nowMs };
  return cacheScopes.run({ seen: shared.key, who: shared.key }, read);
}

/** Whether the current code runs inside `withRecentReads`. */
export function isReadingRecent(): boolean {
  const scope = cacheScopes.getStore();
  return scope !== undefined && scope.seen === recent().key;
}

/**
 * Limits cached rows per reader, because a sweep reads without bound and a list may cover the whole
 * country.
 */
const maxCachedRows = 5_000;

/**
 * Creates a reader that caches results by key within the current request. `kind` selects what
 * invalidates it: any write (`seen`) or only a registry write (`who`). Outside `withRequestCache`
 * nothing is cached.
 */
export const createCachedReader = <Result>(
  countRows: (result: Result) => number = () => 1,
  kind: "seen" | "who" = "seen",
) => {
  const caches = new WeakMap<object, { results: Map<string, Promise<Result>>; rows: number }>();
  return (key: string, read: () => Promise<Result>): Promise<Result> => {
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
        // A row that another function is about to write must not stay missing for a minute.
        if (value === undefined && scope[kind] === recent().key) cache.results.delete(key);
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
};

/** Drops cached reads after a write. Registry entries are kept if `includeRegistry` is false. */
export const invalidateRequestCache = (includeRegistry = true): void => {
  if (includeRegistry) delete recent().key;
  const scope = cacheScopes.getStore();
  if (!scope) return;
  scope.seen = {};
  if (includeRegistry) scope.who = {};
};
