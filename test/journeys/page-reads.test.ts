// @module-tag full
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import * as z from "zod";
import { manifest } from "../../functions/manifest.ts";
import type { HostOptions } from "../../infra/local/host/host.ts";
import { expandRoutes } from "../../infra/routes.ts";
import { homeUsers, productPages } from "../browser/product-pages.ts";
import { seedBrowserSeason } from "../browser/seed-browser-season.ts";
import { routeOf } from "../rehearsal/coverage.ts";
import type { Visit } from "../rehearsal/explore.ts";
import { cloneRecords } from "../support/many-records.ts";
import { findEveryPage, openPage } from "./find-every-page.ts";
import { type SeasonHost, startSeasonHost } from "./season-host.ts";

const storedNominations = { few: 1_000, many: 3_000 };
const maxItems = 500;

const wholeLists = [
  // A download of up to 2,000 rows.
  "GET /desk/sheet.xlsx",
];

/** Partitions that are read whole, because nominations that have been decided add nothing to them. */
const wholePartitions = [
  // The votes in progress. A page that missed one would show its nominations as waiting.
  /^SESSIONS$/u,
  // The names of one province's units. No index can search for a part of a name.
  /^UNIT-NAMES#/u,
];

/** Routes for which the seeded season has no record. Seed one for a new route, if you can. */
const withoutRecord = [
  "/assets/{name}",
  "/blocs/{year}/{bloc}",
  "/chair/{link}",
  "/earlier-awards/{id}/files/{file}",
  "/facts/{link}/files/{file}",
  "/meetings/new",
  "/meetings/{id}",
  "/nominations/lists/{list}",
  "/nominations/lists/{list}/files",
  "/nominations/lists/{list}/files/{file}",
  "/registry/regulations/{regulation}",
  "/registry/sheet/{sheet}",
  "/review/{link}/files/{file}",
  "/review/{link}/submissions/{id}",
  "/sessions/{id}/close",
  "/sessions/{id}/opinions/{person}/scan",
  "/sign/{link}/minutes.pdf",
  "/submissions/{id}",
];

/** Searches that match hundreds of records. */
const searches = [
  "/desk?name=po+ko",
  "/registry?q=po+ko",
  "/registry/organisations?province=Kon+Tum&q=htx",
  "/api/v1/nominations?list=open",
].map((path) => ({ path, as: homeUsers.desk }));

/**
 * What a page read. A list may grow until it fills its page, so only queries without a limit are
 * counted in `unbounded`, by partition. A loop over pages shows in `queries` and `items`.
 */
type Reads = { items: number; queries: number; readonly unbounded: Map<string, number> };

const Query = z.object({
  ExpressionAttributeValues: z.record(z.string(), z.object({ S: z.string().optional() })),
  Limit: z.int().optional(),
});
const Result = z.object({
  ScannedCount: z.int().optional(),
  Items: z.array(z.unknown()).default([]),
  Item: z.unknown().optional(),
  Responses: z.record(z.string(), z.array(z.unknown())).default({}),
});

let reads: Reads | undefined;

const recordReads: HostOptions["wrapDatabase"] = (send, functionName) => {
  const spec = Object.entries(manifest).find(([name]) => name === functionName)?.[1];
  if (!spec || expandRoutes(spec).length === 0) return send;
  return async (operation, input) => {
    const response = await send(operation, input);
    if (!reads) return response;
    const { ScannedCount = 0, Item, Items, Responses } = Result.parse(response.body);
    reads.items +=
      Items.length + Number(Item !== undefined) + Object.values(Responses).flat().length;
    if (operation !== "Query") return response;
    reads.queries += 1;
    const { ExpressionAttributeValues: values, Limit = Infinity } = Query.parse(input);
    const partition = Object.values(values)[0]?.S ?? "";
    if (wholePartitions.some((pattern) => pattern.test(partition))) return response;
    if (Limit > maxItems)
      reads.unbounded.set(partition, (reads.unbounded.get(partition) ?? 0) + ScannedCount);
    return response;
  };
};

let host: SeasonHost;
let found: Awaited<ReturnType<typeof findEveryPage>>;

beforeAll(async () => {
  // These would work on every copied nomination.
  const { SweepDeadlines: _sweep, SealRecords: _seal, ...functions } = manifest;
  host = await startSeasonHost({ functions, wrapDatabase: recordReads });
  const pages = productPages(await seedBrowserSeason(host)).filter(({ act }) => !act);
  found = await findEveryPage(host.url, [...pages, ...searches]);
}, 600_000);
afterAll(() => host[Symbol.asyncDispose]());

async function measure(visits: readonly Visit[], nominations: number): Promise<Reads[]> {
  cloneRecords(join(host.folder, "dynamodb/tables.sqlite"), nominations);
  const measured: Reads[] = [];
  for (const visit of visits) {
    reads = { items: 0, queries: 0, unbounded: new Map() };
    measured.push(reads);
    await openPage(host.url, visit);
  }
  reads = undefined;
  return measured;
}

function describeGrowth(few: Reads, many: Reads): string[] {
  const grown = [...many.unbounded].filter(
    ([key, items]) => items > (few.unbounded.get(key) ?? items),
  );
  return [
    ...grown.map(([key, items]) => `${key}: ${few.unbounded.get(key)} items, then ${items}`),
    // A read that a warm function keeps for a minute may have expired in between.
    ...(many.queries > few.queries + 1 ? [`${few.queries} queries, then ${many.queries}`] : []),
    ...(many.items > maxItems ? [`${many.items} items`] : []),
  ];
}

it("measures every GET route of the manifest", () => {
  expect(found.unreached.filter((path) => !withoutRecord.includes(path))).toEqual([]);
});

it("no page reads more as more is stored", async () => {
  const routeKeyOf = ({ path }: Visit) =>
    routeOf("GET", new URL(path, host.url).pathname)?.routeKey ?? path;
  const visits = found.visits.filter((visit) => !wholeLists.includes(routeKeyOf(visit)));
  const few = await measure(visits, storedNominations.few);
  const many = await measure(visits, storedNominations.many);
  const faults = visits.flatMap((visit, index) =>
    describeGrowth(few[index]!, many[index]!).map(
      (fault) => `${visit.path} (${visit.as ?? "anyone"}): ${fault}`,
    ),
  );
  expect([...new Set(faults)]).toEqual([]);
});
