import { expect, it } from "vitest";
import {
  withRecentReads,
  withRequestCache,
  invalidateRequestCache,
  createCachedReader,
  once,
} from "../../../functions/platform/request-cache.ts";

it("caches reads within a request until a write, and does not cache large results", async () => {
  const cachedRead = createCachedReader<number[]>((rows) => rows.length);
  const reads: string[] = [];
  const load = (name: string, rows = 1) =>
    cachedRead(name, () => {
      reads.push(name);
      return Promise.resolve(Array.from({ length: rows }, (_, index) => index));
    });
  await withRequestCache(async () => {
    for (const name of ["a", "b", "a"]) await load(name);
    invalidateRequestCache();
    await Promise.all([load("a"), load("a")]);
    await load("a country", 30_000);
    await load("a");
    await load("a country", 30_000);
  });
  expect(reads).toEqual(["a", "b", "a", "a country", "a", "a country"]);
  reads.length = 0;
  await load("a");
  await load("a");
  expect(reads).toEqual(["a", "a"]);
});

it("reads the registry again only after a registry write", async () => {
  const cachedRead = createCachedReader<number>(undefined, "who");
  let reads = 0;
  const load = () => cachedRead("a person", () => Promise.resolve((reads += 1)));
  await withRequestCache(async () => {
    await load();
    invalidateRequestCache(false);
    expect(await load()).toBe(1);
    invalidateRequestCache();
    expect(await load()).toBe(2);
  });
});

it("does not keep for later requests that a row was missing", async () => {
  const cachedRead = createCachedReader<string | undefined>();
  const stored = new Map<string, string>();
  const clock = { now: () => "2022-10-09T03:00:00.000Z" };
  const readRecent = () =>
    withRequestCache(() =>
      withRecentReads(clock, () => cachedRead("key", () => Promise.resolve(stored.get("key")))),
    );
  expect(await readRecent()).toBeUndefined();
  stored.set("key", "new");
  expect(await readRecent()).toBe("new");
});

it("shares recent reads between requests for a minute, and never with a plain read", async () => {
  const cachedRead = createCachedReader<string>();
  let [stored, now] = ["first", "2022-10-10T03:00:00.000Z"];
  const read = () => cachedRead("key", () => Promise.resolve(stored));
  const readRecent = () => withRequestCache(() => withRecentReads({ now: () => now }, read));
  expect(await readRecent()).toBe("first");
  [stored, now] = ["second", "2022-10-10T03:00:59.000Z"];
  expect([await readRecent(), await withRequestCache(read)]).toEqual(["first", "second"]);
  now = "2022-10-10T03:01:00.000Z";
  expect(await readRecent()).toBe("second");
  stored = "written by this instance";
  invalidateRequestCache();
  expect(await readRecent()).toBe(stored);
});

it("creates a memoised value once for each environment", () => {
  let created = 0;
  const get = once(() => (created += 1));
  const { env } = process;
  const first = [get(), get()];
  process.env = { ...env };
  const other = [get(), get()];
  process.env = env;
  expect([first, other, get()]).toEqual([[1, 1], [2, 2], 1]);
});
