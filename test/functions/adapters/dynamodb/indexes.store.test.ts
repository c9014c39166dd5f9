// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import * as z from "zod";
import { buildLeaveWrite } from "#functions/adapters/dynamodb/indexes/tracked-lists.ts";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { claimUniqueValues } from "#functions/adapters/dynamodb/migrations/claim-unique-values.ts";
import { buildUnitNameWrites } from "#functions/adapters/dynamodb/registry/organisation-writes.ts";
import { findPeopleByEmail } from "#functions/adapters/dynamodb/registry/people-by-email.ts";
import { buildPersonWrites } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { getWriteKey } from "#functions/adapters/dynamodb/table-writes.ts";
import { dynamoWorkTable, type WorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { startEmbeddedStores } from "#test/support/embedded-stores.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";

let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let table: WorkTable;
beforeEach(async () => {
  stores = await startEmbeddedStores();
  table = dynamoWorkTable(stores.tableName);
});
afterEach(() => stores.close());

const Named = z.object({ id: z.string() }).transform(({ id }) => id);
const list = { index: "byPlace", partition: "OWNER#a" } as const;
const put = (id: string, placePK: string = list.partition) => ({
  put: { PK: `ROW#${id}`, SK: "ROW", id, placePK, placeSK: id },
});

describe("a lagging query", () => {
  it.each([false, true])("pages through its own writes, newest first: %s", async (newestFirst) => {
    await table.write(["b", "d", "f", "h"].map((id) => put(id)));
    await stores.holdIndexes();
    await table.write([put("other")]);
    const pages: string[][] = [];
    await withRequestCache(async () => {
      await table.write([put("a"), put("c"), put("d", "OWNER#b"), put("g"), put("i")]);
      await table.write([put("z", "OWNER#b")]);
      let cursor: string | undefined;
      do {
        const page = await table.queryLagging(Named, { ...list, newestFirst, limit: 2, cursor });
        pages.push(page.items);
        cursor = page.next;
      } while (cursor !== undefined);
    });
    const expected = ["a", "b", "c", "f", "g", "h", "i"];
    expect(pages.flat()).toEqual(newestFirst ? expected.toReversed() : expected);
    expect(Math.max(...pages.map(({ length }) => length))).toBe(2);
  });

  it("drops an outdated row only if it is rechecked", async () => {
    await table.write([put("a"), put("b")]);
    await stores.holdIndexes();
    await table.write([put("a", "OWNER#b")]);
    expect(await table.queryAllLagging(Named, list)).toEqual(["a", "b"]);
    expect(await table.queryAllLagging(Named, { ...list, isRechecked: true })).toEqual(["b"]);
  });
});

describe("a tracked list", () => {
  it("has everyone's latest rows, and those of an earlier release", async () => {
    await table.write([{ ...put("a"), skipsMemberRows: true }, put("b")]);
    await stores.holdIndexes();
    await table.write([put("c"), put("b", "OWNER#b")]);
    expect(await table.queryTracked(Named, list)).toEqual(["a", "c"]);
    expect(await table.queryTracked(Named, { ...list, prefix: "c" })).toEqual(["c"]);
  });

  it("has the rows of a full transaction", async () => {
    await stores.holdIndexes();
    await table.write(Array.from({ length: 100 }, (_, index) => put(String(index))));
    expect(await table.queryTracked(Named, list)).toHaveLength(100);
  });

  it("stops reading a row that has left", async () => {
    await stores.holdIndexes();
    await table.write([put("a")]);
    await table.write([buildLeaveWrite(list, put("a").put, "2022-10-10T00:00:00.000Z")]);
    expect(await table.queryTracked(Named, list)).toEqual([]);
  });

  it("refuses a partition that is not tracked", async () => {
    await expect(table.queryTracked(Named, { ...list, partition: "ABOUT#a" })).rejects.toThrow("not tracked");
  });
});

describe("claims", () => {
  const person = (id: string, email = "chung@example.org") => buildPersonWrites({ id, name: "Y Mai", email });
  const unit = (id: string, until?: string) =>
    buildUnitNameWrites(
      Organisation.parse({
        id,
        kind: "cooperative",
        name: id,
        province: "Kon Tum",
        from: "2020-01-01",
        until,
        registrationNumber: "6100000001",
      }),
    );
  const withoutClaims = (writes: ReturnType<typeof person>) => writes.filter(({ claim }) => !claim);
  const migrate = async () => {
    const warnings: string[] = [];
    await claimUniqueValues({
      table,
      scanner: scanFromStart(),
      warn: (text) => warnings.push(text),
    });
    return warnings;
  };

  it("refuse a value that is taken, until its holder gives it up", async () => {
    await table.write([...person("mot"), ...unit("mot")]);
    await expect(table.write(person("hai", "Chung@example.org"))).rejects.toThrow(StaleWrite);
    await expect(table.write(unit("hai"))).rejects.toThrow(StaleWrite);
    expect(await table.get(Named, keys.person("hai"))).toBeUndefined();

    await table.write([...person("mot", "moi@example.org"), ...unit("mot", "2022-01-01")]);
    await table.write([...person("hai"), ...unit("hai")]);
    await expect(table.write(person("mot"))).rejects.toThrow(StaleWrite);
  });

  /** Runs a write as another request, which leaves the caller's cache as it is. */
  const writeElsewhere = (writes: Parameters<WorkTable["write"]>[0]) => withRequestCache(() => table.write(writes));

  it.each([
    ["an address", person("mot", "cu@example.org"), person("mot"), person("hai")],
    ["a registration number", unit("mot", "2022-01-01"), unit("mot"), unit("hai")],
  ])("refuse %s that a row took after the request read that row", async (_, before, first, second) => {
    await table.write(before);
    await withRequestCache(async () => {
      await table.getMany(
        z.object({}),
        before.map(getWriteKey).map(({ PK, SK }) => ({ PK, SK })),
      );
      await writeElsewhere(first);
      await expect(table.write(second)).rejects.toThrow(StaleWrite);
    });
  });

  it("refuse an address that its holder gave up after the request read it", async () => {
    await table.write(person("mot"));
    await withRequestCache(async () => {
      await table.get(Named, keys.person("mot"));
      await writeElsewhere(person("mot", "moi@example.org"));
      await writeElsewhere(person("hai"));
      await expect(table.write(person("mot"))).rejects.toThrow(StaleWrite);
    });
  });

  it("go to one writer when the former holder takes a value back at the same time", async () => {
    await table.write(person("mot"));
    await table.write(person("mot", "moi@example.org"));
    const results = await Promise.allSettled([writeElsewhere(person("mot")), writeElsewhere(person("hai"))]);
    expect(results.map(({ status }) => status).toSorted()).toEqual(["fulfilled", "rejected"]);
  });

  it("are not needed to find a person before the migration", async () => {
    await table.write(withoutClaims(person("mot")));
    expect(await findPeopleByEmail(table, ["chung@example.org"])).toMatchObject([{ id: "mot" }]);
  });

  it("are written by the migration, which reports duplicates and leaves them writable", async () => {
    const rows = ["mot", "hai"].flatMap((id) => [...person(id), ...unit(id)]);
    await table.write(withoutClaims([...rows, ...person("ba", "ba@example.org")]));
    const warnings = await migrate();
    expect(warnings).toEqual([
      expect.stringMatching(/^Duplicate email: (?=.*PERSON#mot)(?=.*PERSON#hai)[^@]*$/u),
      expect.stringMatching(/^Duplicate registration-number: (?=.* mot)(?=.* hai)/u),
    ]);
    expect(await migrate()).toEqual(warnings);

    await expect(table.write(person("bon", "ba@example.org"))).rejects.toThrow(StaleWrite);
    await expect(table.write(unit("bon"))).rejects.toThrow(StaleWrite);
    await table.write(rows);
    expect(await findPeopleByEmail(table, ["chung@example.org"])).toHaveLength(2);
  });
});
