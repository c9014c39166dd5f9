import { manifest } from "#functions/manifest.ts";
import { createRouter, parsePathSegments } from "#infra/local/host/gateway/route-table.ts";
import { signedInBrowser, createBrowser, type BrowserPage } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { productPages, type ProductPage } from "#test/browser/support/product-pages.ts";
import type { ReadMetrics } from "#test/support/read-meter.ts";
import { highestOf, type Figure } from "./support/figure.ts";
import { startMeteredSeason } from "./support/metered-season.ts";

/** Database read budget of one page, regardless of table size. */
const targets: Partial<ReadMetrics> = {
  requests: 20,
  items: 500,
  kilobytes: 500,
};
const labels: Readonly<Record<keyof ReadMetrics, string>> = {
  requests: "requests",
  items: "items",
  kilobytes: "read",
};

/** Measures each page's database reads with 1,000 and 100,000 nominations stored. */
export const measurePageReads = async (): Promise<Figure[]> => {
  await using metered = await startMeteredSeason();
  const { season, meter, stage, storeNominations } = metered;
  const pages = [
    ...productPages(stage).filter(({ act, path }) => !act && !path.startsWith("/_local")),
    ...[...searches, ...apiPaths].map((path) => ({ name: path, path, as: demoUsers.desk })),
  ];
  const others = newRouteFinder(pages);
  const figures: Figure[] = [];
  for (const stored of [1_000, 100_000]) {
    await storeNominations(stored);
    // `pages` grows during the loop as links are discovered.
    for (const { name, path, as } of pages) {
      const who = as === undefined ? createBrowser(season.url) : await signedInBrowser(season.url, as);
      const seen = await who.open(path);
      pages.push(...others(seen).map((page) => ({ ...page, ...(as !== undefined && { as }) })));
      const reads = await meter.measure(() => who.open(path));
      for (const [what, figure] of Object.entries(labels) as [keyof ReadMetrics, string][]) {
        // A file export and the public list read a whole list, up to a limit, so they have no target.
        const aim = fileExtension.test(name) || path === "/nominees" ? undefined : targets[what];
        figures.push({
          subject: `${name}, ${stored.toLocaleString("en")} nominations`,
          figure,
          value: reads[what],
          ...(aim !== undefined && { aim }),
          unit: what === "kilobytes" ? "KB" : "count",
        });
      }
    }
  }
  const headlines = [labels.requests, labels.items, labels.kilobytes].map((name) =>
    highestOf(figures, name, "every page"),
  );
  return [...headlines, ...figures];
};

/** Returns a function that finds a page's links to routes not seen before. */
const newRouteFinder = (pages: readonly ProductPage[]) => {
  const routes = createRouter(manifest);
  const routeOf = (path: string) => {
    const match = routes("GET", parsePathSegments(path.split("?")[0] ?? "") ?? []);
    return match.found === "route" ? match.routeKey : undefined;
  };
  const known = new Set(pages.map(({ path }) => routeOf(path)));
  return ({ url, links }: BrowserPage): ProductPage[] =>
    links.flatMap(({ href }) => {
      const { origin, pathname, search } = new URL(href);
      const name = routeOf(pathname);
      if (origin !== new URL(url).origin || name === undefined || known.has(name)) return [];
      known.add(name);
      return attachmentRoute.test(name) ? [] : [{ name, path: pathname + search }];
    });
};

const fileExtension = /\.\w+$/;
/** Matches downloads of uploaded files, which come from S3. */
const attachmentRoute = /\{file\}$|\/scan$/;

/** Searches that match hundreds of records in a large table. */
const searches = [
  "/desk?province=kon+tum",
  "/desk?holder=reviewer@lien-minh-htx-gia-lai",
  "/registry?q=po+ko",
  "/registry/organisations?province=Kon+Tum&q=htx",
];

const apiPaths = ["/api/v1/nominations?list=open", "/api/v1/sessions", "/api/v1/awards"];
