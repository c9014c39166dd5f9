import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  dynamoMovedHeads,
  moved,
} from "../../../../functions/adapters/dynamodb/dynamo-moved-heads.ts";
import {
  dynamoWorkTable,
  type WorkTable,
} from "../../../../functions/adapters/dynamodb/work-table.ts";
import type { Head } from "../../../../schemas/checkpoint.ts";
import { anId } from "../../../support/a-session.ts";
import { embeddedStores } from "../../../support/embedded-stores.ts";

const headOf = (at: number, count = 1): Head => ({
  kind: "nomination",
  id: anId("n", at),
  count,
  head: String(count).repeat(64),
});

let stores: Awaited<ReturnType<typeof embeddedStores>>;
let table: WorkTable;
let asked = 0;

beforeAll(async () => {
  stores = await embeddedStores((ask) => (operation, input) => {
    asked += 1;
    return ask(operation, input);
  });
  table = dynamoWorkTable(stores.tableName);
});
afterAll(() => stores.close());

describe("heads that a checkpoint holds", () => {
  it("leave the list many at once, but for one that moved on meanwhile", async () => {
    const heads = Array.from({ length: 60 }, (_, at) => headOf(at));
    await table.write(heads.map(moved));
    const { all, sealed } = dynamoMovedHeads(table);
    const seen = await all();
    expect(seen).toHaveLength(60);
    const on = [3, 59].map((at) => headOf(at, 2));
    await table.write(on.map(moved));
    asked = 0;
    await sealed(seen);
    expect(await all()).toEqual(on);
    // Two parts, each written again without the one that moved on; and the list.
    expect(asked).toBe(2 + 2 + 1);
  });
});
