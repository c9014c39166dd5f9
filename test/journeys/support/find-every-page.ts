import * as z from "zod";
import { manifest } from "#functions/manifest.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { type BrowserPage, createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { routeOf } from "#test/rehearsal/coverage.ts";
import type { Visit } from "#test/rehearsal/explore.ts";
import { guessPaths } from "#test/rehearsal/guess-paths.ts";

export async function openPage(url: string, { path, as }: Visit): Promise<BrowserPage> {
  const browser = as === undefined ? createBrowser(url) : await signedInBrowser(url, as);
  return browser.open(path).catch((cause: unknown) => {
    throw new Error(`GET ${path} failed for ${as ?? "anyone"}`, { cause });
  });
}

const OpenApi = z.object({ paths: z.record(z.string(), z.object({ get: z.unknown().optional() })) });

/**
 * Finds a visit that succeeds for each GET route of the manifest and each operation of the API: by
 * following links from `starts`, and then by filling in the parameters of the routes that are left.
 */
export async function findEveryPage(url: string, starts: readonly Visit[]) {
  const users = [...new Set(starts.map(({ as }) => as))];
  const knownPaths = new Map<string, NonNullable<ReturnType<typeof routeOf>>>();
  const visits: Visit[] = [];
  const isReached = (key: string) => [...knownPaths.values()].some(({ routeKey }) => routeKey === key);

  const visit = async ({ path, as }: Visit): Promise<BrowserPage | undefined> => {
    const page = await openPage(url, { path, as });
    const { pathname } = new URL(path, url);
    const route = routeOf("GET", pathname);
    if (!route || page.status >= 400 || page.url.includes("/sign-in?to=")) return undefined;
    knownPaths.set(pathname, route);
    visits.push({ path, as });
    return page;
  };
  const crawl = async (start: Visit): Promise<boolean> => {
    const page = await visit(start);
    for (const { href } of page?.html.startsWith("<!doctype") ? page.links : []) {
      const { origin, pathname, search } = new URL(href);
      const route = origin === url ? routeOf("GET", pathname) : undefined;
      if (route && !isReached(route.routeKey)) await crawl({ path: pathname + search, as: start.as });
    }
    return page !== undefined;
  };
  const guess = async (pattern: string): Promise<boolean> => {
    for (const path of guessPaths(pattern, knownPaths))
      for (const as of pattern.includes("{link}") ? [undefined] : users) if (await crawl({ path, as })) return true;
    return false;
  };

  for (const start of starts) await crawl(start);
  const unreached: string[] = [];
  for (const { key, method, path } of Object.values(manifest).flatMap(expandRoutes))
    if (method === "GET" && !isReached(key) && !(await guess(path))) unreached.push(path);
  // Only its own officer reads a draft, so guessing would seldom find one.
  for (const { path, as } of starts) {
    const id = /^\/nominations\/(n-\w+)$/u.exec(path)?.[1];
    if (id !== undefined) await visit({ path: `/api/v1/drafts/${id}`, as });
  }
  const api = await openPage(url, { path: "/api/v1/openapi.json" });
  for (const [name, { get }] of Object.entries(OpenApi.parse(JSON.parse(api.html)).paths)) {
    const path = `/api/v1${name}`;
    const isKnown = knownPaths.has(path) || isReached(`ANY ${path}`);
    if (get !== undefined && !isKnown && !(await guess(path))) unreached.push(path);
  }
  return { visits, unreached };
}
