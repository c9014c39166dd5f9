// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import * as z from "zod";
import { encodeCursor } from "#functions/adapters/dynamodb/list-cursor.ts";
import { dynamoWorkTable, type WorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { startEmbeddedStores, type DatabaseInterceptor } from "#test/support/embedded-stores.ts";

const TestItem = z.object({ says: z.string(), version: z.int() });
const keyOf = (PK: string) => ({ PK, SK: "THING" });

let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let table: WorkTable;
let operations: string[] = [];
let conflicts = 0;
let afterWrite: (() => Promise<unknown>) | undefined;

/**
 * Records each operation. When `afterWrite` is set, lets the write succeed and then returns a 500,
 * simulating a lost response. The next `conflicts` requests meet a transaction.
 */
const loseResponse: DatabaseInterceptor = (send) => async (operation, input) => {
  operations.push(operation);
  if (conflicts > 0) {
    conflicts -= 1;
    return { status: 400, body: { __type: "x#TransactionConflictException", message: "ongoing" } };
  }
  const response = await send(operation, input);
  const hook = afterWrite;
  if (!hook) return response;
  afterWrite = undefined;
  await hook();
  return { status: 500, body: { __type: "x#InternalServerError", message: "lost" } };
};

beforeAll(async () => {
  stores = await startEmbeddedStores(loseResponse);
  table = dynamoWorkTable(stores.tableName);
});
afterAll(() => stores.close());

const noop = () => Promise.resolve();
const getItem = (name: string) => table.get(TestItem, keyOf(name));

it("repeats a single write that meets a transaction", async () => {
  conflicts = 2;
  await table.write([{ put: { ...keyOf("busy"), says: "put", version: 1 }, when: "absent" }]);
  conflicts = 2;
  await table.write([{ at: keyOf("busy"), set: { says: "set" }, when: { version: 1 } }]);
  expect([conflicts, await getItem("busy")]).toEqual([0, { says: "set", version: 1 }]);
});

describe("the concurrent transactions of one request", () => {
  const create = (name: string, total: string) =>
    table.write([
      { put: { ...keyOf(name), says: name, version: 1 }, when: "absent" },
      { at: keyOf(total), set: { says: total }, add: { version: 1 } },
    ]);
  const createAll = async (names: readonly string[], total: string) => {
    operations = [];
    const results = await withRequestCache(() => Promise.allSettled(names.map((name) => create(name, total))));
    return results.map((result): unknown => (result.status === "rejected" ? result.reason : "ok"));
  };

  it("are sent as one, which adds up their increments", async () => {
    expect(await createAll(["a1", "a2", "a3"], "sum a")).toEqual(["ok", "ok", "ok"]);
    expect(operations).toEqual(["TransactWriteItems"]);
    expect((await getItem("sum a"))?.version).toBe(3);
  });

  it("fail only for the one whose condition fails", async () => {
    await create("b2", "sum b");
    expect(await createAll(["b1", "b2", "b3"], "sum b")).toEqual(["ok", expect.any(StaleWrite), "ok"]);
    expect((await getItem("sum b"))?.version).toBe(3);
  });

  it("have one winner if they write the same item", async () => {
    const outcomes = await createAll(["c", "c"], "sum c");
    expect(outcomes.filter((outcome) => outcome === "ok")).toHaveLength(1);
    expect((await getItem("sum c"))?.version).toBe(1);
  });

  it("are sent separately if they exceed the items of a transaction", async () => {
    const names = Array.from({ length: 100 }, (_, index) => `d${index}`);
    expect(new Set(await createAll(names, "sum d"))).toEqual(new Set(["ok"]));
    expect(operations).toHaveLength(100);
  });

  it("are counted once after a lost response", async () => {
    afterWrite = () => Promise.resolve();
    await createAll(["e1", "e2"], "sum e");
    expect((await getItem("sum e"))?.version).toBe(2);
  });

  it("are not joined with those of another request", async () => {
    operations = [];
    await Promise.all(["f1", "f2"].map((name) => withRequestCache(() => create(name, "sum f"))));
    expect(operations).toHaveLength(2);
  });
});

describe("the work table", () => {
  it("uses a plain write for one item and a transaction for several", async () => {
    operations = [];
    const [first, second] = ["one", "other"].map((name) => ({
      put: { ...keyOf(name), says: name, version: 1 },
      when: "absent" as const,
    }));
    await table.write([first!]);
    await table.write([{ at: keyOf("one"), set: { version: 2 }, when: { version: 1 } }]);
    await expect(table.write([first!])).rejects.toThrow(StaleWrite);
    await expect(table.write([second!, first!])).rejects.toThrow(StaleWrite);
    expect(operations).toEqual(["PutItem", "UpdateItem", "PutItem", "TransactWriteItems"]);
    expect(await getItem("one")).toEqual({ says: "one", version: 2 });
    expect(await getItem("other")).toBeUndefined();
  });

  it("lists by a prefix exactly, in both directions and across pages", async () => {
    const matching = ["a#", "a#1", "a#2", "a#đ", "a#😀"];
    const others = ["A#1", "a", "a$", "ab", "b#1"];
    await table.write(
      [...matching, ...others].map((SK) => ({
        put: {
          PK: "prefixed",
          SK,
          says: SK,
          version: 1,
        },
      })),
    );
    for (const newestFirst of [false, true]) {
      const listed: string[] = [];
      let cursor: string | undefined;
      do {
        const page = await table.query(TestItem, {
          partition: "prefixed",
          prefix: "a#",
          newestFirst,
          limit: 2,
          cursor,
        });
        listed.push(...page.items.map(({ says }) => says));
        cursor = page.next;
      } while (cursor !== undefined);
      expect(listed).toEqual(newestFirst ? matching.toReversed() : matching);
    }
  });

  it.each([
    ["before", "a", true],
    ["after", "c", false],
    ["just after", "b#\u{10FFFF}z", false],
  ])("restarts a list whose cursor lies %s its range", async (_where, SK, newestFirst) => {
    const PK = `ranged-${SK}`;
    await table.write([{ put: { PK, SK: "b#1", says: "listed", version: 1 } }]);
    const cursor = encodeCursor({ PK, SK });
    const page = await table.query(TestItem, { partition: PK, prefix: "b#", newestFirst, cursor });
    expect(page.items).toEqual([{ says: "listed", version: 1 }]);
  });

  it("finds nothing under a key or in a range that DynamoDB would reject", async () => {
    await table.write([
      {
        put: {
          ...keyOf("valid"),
          says: "valid",
          version: 1,
        },
      },
    ]);
    const keys = [
      keyOf(""),
      keyOf("đ".repeat(1025)),
      { PK: "valid", SK: "" },
      { PK: "valid", SK: "x".repeat(1025) },
      keyOf("valid"),
    ];
    expect(await table.getMany(TestItem, keys)).toEqual([{ says: "valid", version: 1 }]);
    expect(await table.queryAll(TestItem, { partition: "valid", prefix: "z", throughPrefix: "9" })).toEqual([]);
  });

  it("recognises its own write after a lost response", async () => {
    const put = { ...keyOf("lost"), says: "ours", more: undefined, version: 1 };
    afterWrite = noop;
    await table.write([{ put, when: "absent" }]);
    afterWrite = noop;
    await table.write([{ at: keyOf("lost"), set: { version: 2 }, when: { version: 1 } }]);
    expect(await getItem("lost")).toEqual({ says: "ours", version: 2 });
  });

  it("does not mistake a concurrent write for its own", async () => {
    const put = { ...keyOf("taken"), says: "ours", version: 1 };
    afterWrite = () => table.write([{ put: { ...put, says: "theirs" } }]);
    await expect(table.write([{ put, when: "absent" }])).rejects.toThrow(StaleWrite);
    expect(await getItem("taken")).toEqual({ says: "theirs", version: 1 });
  });

  it("lets only one of two conditional deletes succeed", async () => {
    await table.write([{ put: { ...keyOf("gone"), says: "x", version: 1 } }]);
    operations = [];
    await table.write([{ remove: keyOf("gone"), when: "present" }]);
    await expect(table.write([{ remove: keyOf("gone"), when: "present" }])).rejects.toThrow(StaleWrite);
    expect(operations).toEqual(["TransactWriteItems", "TransactWriteItems"]);
  });
});

it.each([
  ["the table", undefined],
  ["a projection of the table", ["says"]],
])("ends a list of %s with its last full page", async (PK, projection) => {
  const says = ["a", "b", "c", "d"];
  await table.write(says.map((one) => ({ put: { PK, SK: one, placePK: PK, placeSK: one, says: one } })));
  const Row = TestItem.pick({ says: true });
  const query = { partition: PK, limit: 2, ...(projection && { projection }) };
  for (const read of [
    (cursor?: string) => table.query(Row, { ...query, cursor }),
    (cursor?: string) => table.queryLagging(Row, { ...query, index: "byPlace", cursor }),
  ]) {
    const first = await read();
    expect(first.items).toEqual([{ says: "a" }, { says: "b" }]);
    expect(await read(first.next)).toEqual({ items: [{ says: "c" }, { says: "d" }] });
  }
});
