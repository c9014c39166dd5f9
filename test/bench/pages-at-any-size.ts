import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { manifest } from "../../functions/manifest.ts";
import { cast } from "../../infra/local/demo/cast.ts";
import { signedIn, visitor, type SeenPage } from "../../infra/local/demo/visitor.ts";
import { routeTable, segmentsOf } from "../../infra/local/gateway/route-table.ts";
import { productPages, type ProductPage } from "../browser/product-pages.ts";
import { setTheStage } from "../browser/set-the-stage.ts";
import { aSeason } from "../journeys/a-season.ts";
import { storeMany } from "../support/many-records.ts";
import { readMeter, type Reads } from "../support/read-meter.ts";
import type { Figure } from "./figure.ts";

/** What a page may ask of the database, however much there is. */
const aims = { requests: 12, chain: 4, items: 500, kilobytes: 500 } as const satisfies Reads;
const named: Readonly<Record<keyof Reads, string>> = {
  requests: "requests",
  chain: "of them in a row",
  items: "items",
  kilobytes: "read",
};

/** What each page asks of the database with a few nominations stored, and with very many. */
export const pagesAtAnySize = async (): Promise<Figure[]> => {
  // What runs by itself would look at every copy.
  const { SweepDeadlines: _sweep, SealRecords: _seal, ...functions } = manifest;
  const meters: Awaited<ReturnType<typeof readMeter>>[] = [];
  // Closed even when a measurement fails: a listening meter keeps the bench from exiting.
  await using openMeters = new AsyncDisposableStack();
  await using season = await aSeason({
    functions,
    detour: async (endpoints) => {
      const meter = await readMeter(endpoints.dynamodb);
      meters.push(meter);
      openMeters.defer(() => meter.close());
      return { ...endpoints, dynamodb: meter.url };
    },
  });
  const [meter] = meters;
  if (!meter) throw new Error("nothing is measured");
  const stage = await setTheStage(season);
  const pages = [
    ...productPages(stage).filter(({ act, path }) => !act && !path.startsWith("/_local")),
    ...[...searches, ...programs].map((path) => ({ name: path, path, as: cast.desk })),
  ];
  const others = othersThan(pages);
  const file = join(season.folder, "dynamodb/tables.sqlite");
  const figures: Figure[] = [];
  for (const stored of [1_000, 100_000]) {
    storeMany(file, stored);
    // Nothing else ran meanwhile: connections that are over by now have to be seen to be.
    await pause(2_000);
    // It grows by what the pages lead to.
    for (const { name, path, as } of pages) {
      const who = as === undefined ? visitor(season.url) : await signedIn(season.url, as);
      const seen = await who.open(path);
      pages.push(...others(seen).map((page) => ({ ...page, ...(as !== undefined && { as }) })));
      const reads = await meter.measure(() => who.open(path));
      for (const [what, figure] of Object.entries(named) as [keyof Reads, string][]) {
        figures.push({
          subject: `${name}, ${stored.toLocaleString("en")} nominations`,
          figure,
          value: reads[what],
          // A file is the whole of a list, up to its limit.
          ...(!isFile.test(name) && { aim: aims[what] }),
          unit: what === "kilobytes" ? "KB" : "count",
        });
      }
    }
  }
  return figures;
};

/** Finds, on a page, links to pages that are of another kind than all before. */
const othersThan = (pages: readonly ProductPage[]) => {
  const routes = routeTable(manifest);
  const routeOf = (path: string) => {
    const match = routes("GET", segmentsOf(path.split("?")[0] ?? "") ?? []);
    return match.found === "route" ? match.routeKey : undefined;
  };
  const known = new Set(pages.map(({ path }) => routeOf(path)));
  return ({ url, links }: SeenPage): ProductPage[] =>
    links.flatMap(({ href }) => {
      const { origin, pathname, search } = new URL(href);
      const name = routeOf(pathname);
      if (origin !== new URL(url).origin || name === undefined || known.has(name)) return [];
      known.add(name);
      return isPaper.test(name) ? [] : [{ name, path: pathname + search }];
    });
};

const isFile = /\.\w+$/;
/** Somebody's own, from the store of files. */
const isPaper = /\{file\}$|\/scan$/;

/** For names that hundreds have as soon as there are so many. */
const searches = [
  "/desk?name=po+ko",
  "/registry?q=po+ko",
  "/registry/organisations?province=Kon+Tum&q=htx",
];

/** What other programs ask for. */
const programs = ["/api/v1/nominations?list=open", "/api/v1/sessions", "/api/v1/awards"];
