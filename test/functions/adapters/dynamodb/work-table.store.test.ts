import { afterAll, beforeAll, describe, expect, it } from "vitest";
import * as z from "zod";
import {
  dynamoWorkTable,
  type WorkTable,
} from "../../../../functions/adapters/dynamodb/work-table.ts";
import { StaleWrite } from "../../../../functions/platform/pure/errors.ts";
import { embeddedStores, type Through } from "../../../support/embedded-stores.ts";

const Thing = z.object({ says: z.string(), version: z.int() });
const at = (PK: string) => ({ PK, SK: "THING" });

let stores: Awaited<ReturnType<typeof embeddedStores>>;
let table: WorkTable;
let asked: string[] = [];
let afterWrite: (() => Promise<unknown>) | undefined;

/** Notes what is asked; an answer can be lost on its way, after the write was made. */
const losing: Through = (ask) => async (operation, input) => {
  asked.push(operation);
  const answer = await ask(operation, input);
  const meanwhile = afterWrite;
  if (!meanwhile) return answer;
  afterWrite = undefined;
  await meanwhile();
  return { status: 500, body: { __type: "x#InternalServerError", message: "lost" } };
};

beforeAll(async () => {
  stores = await embeddedStores(losing);
  table = dynamoWorkTable(stores.tableName);
});
afterAll(() => stores.close());

const nothing = () => Promise.resolve();
const found = (name: string) => table.get(Thing, at(name));

describe("the work table", () => {
  it("writes alone what is alone, and together what belongs together", async () => {
    asked = [];
    const [one, other] = ["one", "other"].map((name) => ({
      put: { ...at(name), says: name, version: 1 },
      when: "absent" as const,
    }));
    await table.write([one!]);
    await table.write([{ at: at("one"), set: { version: 2 }, when: { version: 1 } }]);
    await expect(table.write([one!])).rejects.toThrow(StaleWrite);
    await expect(table.write([other!, one!])).rejects.toThrow(StaleWrite);
    expect(asked).toEqual(["PutItem", "UpdateItem", "PutItem", "TransactWriteItems"]);
    expect(await found("one")).toEqual({ says: "one", version: 2 });
    expect(await found("other")).toBeUndefined();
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
        const page = await table.query(Thing, {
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

  it("finds nothing under a key or in a range that DynamoDB would reject", async () => {
    await table.write([
      {
        put: {
          ...at("valid"),
          says: "valid",
          version: 1,
        },
      },
    ]);
    const keys = [
      at(""),
      at("đ".repeat(1025)),
      { PK: "valid", SK: "" },
      { PK: "valid", SK: "x".repeat(1025) },
      at("valid"),
    ];
    expect(await table.getMany(Thing, keys)).toEqual([{ says: "valid", version: 1 }]);
    expect(await table.all(Thing, { partition: "valid", prefix: "z", through: "9" })).toEqual([]);
  });

  it("knows its own write again when the answer was lost", async () => {
    const put = { ...at("lost"), says: "ours", more: undefined, version: 1 };
    afterWrite = nothing;
    await table.write([{ put, when: "absent" }]);
    afterWrite = nothing;
    await table.write([{ at: at("lost"), set: { version: 2 }, when: { version: 1 } }]);
    expect(await found("lost")).toEqual({ says: "ours", version: 2 });
  });

  it("does not take for its own what somebody else wrote meanwhile", async () => {
    const put = { ...at("taken"), says: "ours", version: 1 };
    afterWrite = () => table.write([{ put: { ...put, says: "theirs" } }]);
    await expect(table.write([{ put, when: "absent" }])).rejects.toThrow(StaleWrite);
    expect(await found("taken")).toEqual({ says: "theirs", version: 1 });
  });

  it("lets only one of two take something away", async () => {
    await table.write([{ put: { ...at("gone"), says: "x", version: 1 } }]);
    asked = [];
    await table.write([{ remove: at("gone"), when: "present" }]);
    await expect(table.write([{ remove: at("gone"), when: "present" }])).rejects.toThrow(
      StaleWrite,
    );
    expect(asked).toEqual(["TransactWriteItems", "TransactWriteItems"]);
  });
});
