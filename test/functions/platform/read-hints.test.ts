import { afterAll, beforeAll, expect, it } from "vitest";
import * as z from "zod";
import {
  dynamoWorkTable,
  type WorkTable,
} from "../../../functions/adapters/dynamodb/work-table.ts";
import { httpHandler } from "../../../functions/platform/http/http-handler.ts";
import { Forbidden } from "../../../functions/platform/pure/errors.ts";
import { seeOther } from "../../../functions/platform/reply.ts";
import { withRecentReads } from "../../../functions/platform/request-cache.ts";
import { startEmbeddedStores } from "../../support/embedded-stores.ts";
import { inProcessReadMeter } from "../../support/read-meter.ts";
import { anHttpEvent, lambdaContext } from "./an-http-event.ts";

const meter = inProcessReadMeter();
const Row = z.object({ next: z.string() });
const keyOf = (name: string) => ({ PK: name, SK: "ROW" });

let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let table: WorkTable;
const point = (name: string, next: string) => table.write([{ put: { ...keyOf(name), next } }]);
beforeAll(async () => {
  stores = await startEmbeddedStores(meter.through);
  table = dynamoWorkTable(stores.tableName);
});
afterAll(() => stores.close());

/** Follows rows that name one another, and returns the first name that has no row. */
async function follow(name: string): Promise<string> {
  const row = await table.get(Row, keyOf(name));
  return row ? follow(row.next) : name;
}

function aRoute(path: string, read: () => Promise<string>, usesReadHints = true) {
  const handler = httpHandler({
    name: "hinted",
    usesReadHints,
    run: async () => seeOther(`/${await read()}`),
  });
  return async (method: string, cookie = "session=lan") => {
    let found;
    const { requests, items } = await meter.measure(async () => {
      const reply = await handler(anHttpEvent(method, path, { cookies: [cookie] }), lambdaContext);
      found = reply.headers["location"];
    });
    return { found, requests, items };
  };
}

it("reads in one request what the same visitor's page read in three", async () => {
  await Promise.all([point("a1", "a2"), point("a2", "a3")]);
  const send = aRoute("/a", () => follow("a1"));
  expect(await send("GET")).toEqual({ found: "/a3", requests: 3, items: 2 });
  expect(await send("POST")).toEqual({ found: "/a3", requests: 1, items: 2 });
  expect(await send("GET")).toEqual({ found: "/a3", requests: 1, items: 2 });
  expect(await send("POST", "session=hoa")).toMatchObject({ requests: 3 });
});

it("keeps the order of reads in a route that does not ask for hints", async () => {
  await Promise.all([point("g1", "g2"), point("g2", "g3")]);
  const send = aRoute("/g", () => follow("g1"), false);
  await send("GET");
  expect(await send("GET")).toMatchObject({ requests: 3 });
});

it("returns what is stored now, and forgets the items that the page no longer reads", async () => {
  await Promise.all([point("b1", "b2"), point("b2", "b3")]);
  const send = aRoute("/b", () => follow("b1"));
  await send("GET");
  await point("b1", "elsewhere");
  expect(await send("GET")).toEqual({ found: "/elsewhere", requests: 2, items: 2 });
  expect(await send("GET")).toEqual({ found: "/elsewhere", requests: 1, items: 1 });
});

it("does not return a prefetched item after the request has changed it", async () => {
  await point("c1", "before");
  let isSending = false;
  const send = aRoute("/c", async () => {
    await follow("c1");
    if (isSending) await point("c1", "after");
    return follow("c1");
  });
  await send("GET");
  isSending = true;
  expect(await send("POST")).toMatchObject({ found: "/after" });
});

it("does not prefetch what the page keeps for a minute", async () => {
  await point("d1", "d2");
  const clock = { now: () => "2022-10-10T03:00:00.000Z" };
  const send = aRoute("/d", async () => {
    const row = await withRecentReads(clock, () => table.get(Row, keyOf("d1")));
    return row?.next ?? "";
  });
  await send("GET");
  expect(await send("POST")).toEqual({ found: "/d2", requests: 0, items: 0 });
});

it("forgets the items of a page that has refused its visitor", async () => {
  await point("f1", "f2");
  let isAllowed = true;
  const send = aRoute("/f", () =>
    isAllowed ? follow("f1") : Promise.reject(new Forbidden("No seat")),
  );
  await send("GET");
  isAllowed = false;
  expect(await send("GET")).toMatchObject({ found: undefined, requests: 1 });
  expect(await send("GET")).toMatchObject({ found: undefined, requests: 0 });
});

it("does not prefetch the items of a list", async () => {
  let keys = Array.from({ length: 26 }, (_, index) => keyOf(`e${index}`));
  const send = aRoute("/e", async () => String((await table.getMany(Row, keys)).length));
  await send("GET");
  keys = [];
  expect(await send("POST")).toMatchObject({ requests: 0 });
});
