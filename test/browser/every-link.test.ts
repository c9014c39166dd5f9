// @module-tag long

import { expect, inject, it } from "vitest";
import { manifest } from "#functions/manifest.ts";
import { createRouter, parsePathSegments } from "#infra/local/host/gateway/route-table.ts";
import {
  signedInBrowser,
  createBrowser,
  type BrowserPage,
  type SimulatedBrowser,
} from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { officerOf } from "./support/cooperatives.ts";

const { url, links } = inject("stage");
const routes = createRouter(manifest);

/** Pages crawled per kind. Further pages differ in content, not in their links. */
const maxPagesPerKind = 5;

it.each([
  ["an officer with a draft", officerOf("htx-van-tai-dien-hong")],
  ["an officer whose dossier came back", officerOf("htx-dan-len-quy-anh")],
  ["an officer with nominations at every stage", officerOf("htx-nam-yang")],
  ["a provincial reviewer", demoUsers.reviewerIn["Gia Lai"]],
  ["the leader of a cluster", demoUsers.voters["Gia Lai"]],
  ["a member of a cluster", demoUsers.voters["Kon Tum"]],
  ["the desk", demoUsers.desk],
  ["an administrator", "quantri@lmhtxvn.example"],
  ["the chairman", demoUsers.chairman],
  ["the council’s chair", demoUsers.council[0] ?? ""],
  ["a member of the council", demoUsers.council[1] ?? ""],
])("shows %s no link to a missing or forbidden page", async (_who, email) => {
  expect(await findDeadLinks(await signedInBrowser(url, email), "/")).toEqual([]);
});

it("shows no dead link on pages reached from emailed links", async () => {
  expect(await findDeadLinks(createBrowser(url), ...Object.values(links))).toEqual([]);
});

/** Crawls every link and form action. Returns those that respond with 403 or 404. */
const findDeadLinks = async (client: SimulatedBrowser, ...starts: string[]): Promise<string[]> => {
  const found: string[] = [];
  const referrers = new Map(starts.map((start) => [start, start]));
  const looked = new Map<string, number>();
  // The map grows during the loop as links are discovered.
  for (const [path, from] of referrers) {
    const kind = kindOf(path);
    const before = looked.get(kind) ?? 0;
    if (before === maxPagesPerKind) continue;
    looked.set(kind, before + 1);
    const page = await client.open(path);
    const isDead = page.status === 403 || page.status === 404;
    // Other tests share this season, so a link only counts as dead if its page still shows it.
    if (isDead && internalLinks(await client.open(from)).includes(path))
      found.push(`${path}, on ${from}: ${page.status}`);
    for (const link of internalLinks(page)) if (!referrers.has(link)) referrers.set(link, path);
  }
  return found;
};

/** Returns a page's internal links and form actions, except actions with no GET route. */
const internalLinks = ({ html, links: shown, forms }: BrowserPage): string[] => {
  if (!html.startsWith("<!")) return [];
  const targets = forms.map(({ action, method, fields }) =>
    method === "GET" ? `${action.split("?")[0]}?${fields.toString()}` : action,
  );
  return [...shown.map(({ href }) => href), ...targets].flatMap((href) => {
    const { origin, pathname, search } = new URL(href);
    const isOurs = origin === url && !pathname.startsWith("/_local");
    const isPage = shown.some((one) => one.href === href) || hasOwnPage(pathname);
    return isOurs && isPage ? [pathname + search] : [];
  });
};

/** Identifies a kind of page by its route and query parameter names. */
const kindOf = (path: string): string => [routeOf(path), ...new URL(path, url).searchParams.keys()].join(" ");

const notFoundRoute = "GET /{path+}";

/** False for a POST-only action, also when its path happens to fit the pattern of another page. */
const hasOwnPage = (path: string): boolean => {
  const [get, post] = [routeOf(path), routeOf(path, "POST")];
  const patternOf = (route: string | undefined) => route?.split(" ")[1];
  return get !== notFoundRoute && (post === undefined || patternOf(post) === patternOf(get));
};

const routeOf = (path: string, method = "GET"): string | undefined => {
  const match = routes(method, parsePathSegments(path.split("?")[0] ?? "") ?? []);
  return match.found === "route" ? match.routeKey : undefined;
};
