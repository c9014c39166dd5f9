// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import * as z from "zod";
import { keys, sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { listHeldPages } from "#functions/adapters/dynamodb/migrations/papers/list-held-pages.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { listRefusals, placesOf } from "#functions/nominations/documents/pages/list.rules.ts";
import { listWaysBack } from "#functions/nominations/documents/pages/ways-back.rules.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { DossierFile } from "#schemas/files/dossier.ts";
import { isMissingFile } from "#schemas/files/placeholder.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
let restore: () => void;
let dossierCount = 0;
const operations: string[] = [];
beforeAll(async () => {
  deps = await storedFixture(undefined, (database) => (operation, input) => {
    operations.push(operation);
    return database(operation, input);
  });
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

type OldRow = Record<string, unknown> & { readonly id: string };

const minute = (count: number) => addSeconds("2022-10-03T02:00:00.000Z", 60 * count);

/** A page as formats 20 and 21 stored it. Its batch has the number of the minute in which it was sent. */
function aPage(name: string, [batch, index, size]: [number, number, number], { replacesAll, ...fields }: object = {}) {
  const sentAt = minute(batch);
  const file = { id: `f-${sha256Hex(name).slice(0, 16)}`, name, receivedAt: sentAt, position: index + 1 };
  const sent = { formId: anId("f", batch), index, size, sentAt, ...(replacesAll && { replacesAll }) };
  return anAcceptedFile(anId("n", 1), "minutes", { ...file, batch: sent, ...fields });
}

const held = { held: true };
const replacing = { held: true, replacesAll: true };
const oldPages = [aPage("old1", [1, 0, 2]), aPage("old2", [1, 1, 2])];
const pagesOfBatch = (batch: number, count: number, fields: object) =>
  Array.from({ length: count }, (_, index) => aPage(`${batch}.${index}`, [batch, index, 20], fields));
const toRefusal = ({ position: _position, ...page }: DossierFile) => ({
  ...page,
  state: "refused",
  reason: "damaged",
  details: [],
});
const nameOf = (place: DossierFile) => (isMissingFile(place) ? "_" : place.name);

async function storePaper(rows: readonly OldRow[]) {
  dossierCount += 1;
  const id = anId("n", dossierCount);
  const table = dynamoWorkTable(localConfig.tables.work);
  const write = (written: readonly OldRow[]) =>
    table.write(written.map((row) => ({ put: { ...keys.file(id, row.id), ...row } })));
  const readRows = () =>
    table.queryAll(z.looseObject({ id: z.string() }), { partition: `NOMINATION#${id}`, prefix: "FILE#" });
  const migrate = async () => {
    await listHeldPages({ table, scanner: scanFromStart() });
    const files = await deps.nominations.listFiles(id);
    const lists = [placesOf(files, "minutes"), ...listWaysBack(files, "minutes").map(({ places }) => places)];
    return { lists: lists.map((list) => list.map(nameOf).join(" ")), notices: listRefusals(files).map(nameOf) };
  };
  await write(rows);
  return { write, readRows, migrate };
}

describe("an unfinished upload becomes its paper's list, before the lists that it sets aside", () => {
  const confirmed = { by: "Lan", email: "lan@example.org", at: minute(1) };
  const unnumbered = (page: DossierFile) => {
    const { position: _position, batch: _batch, ...rest } = page;
    return rest;
  };

  it.each([
    ["an addition", [...oldPages, aPage("a", [2, 0, 3], held)], ["old1 old2 a _ _"]],
    [
      "a replacement",
      [...oldPages, aPage("a", [2, 0, 3], replacing), aPage("c", [2, 2, 3], replacing)],
      ["a _ c", "old1 old2"],
    ],
    ["a refused page", [aPage("a", [2, 0, 3], held), toRefusal(aPage("b", [2, 1, 3]))], ["a b _"]],
    [
      "two replacements",
      [...oldPages, aPage("a", [2, 0, 2], replacing), aPage("b", [3, 1, 2], replacing)],
      ["_ b", "a _", "old1 old2"],
    ],
    ["a page that was added later", [aPage("a", [2, 0, 2], held), aPage("late", [3, 0, 1])], ["a _ late"]],
    [
      "an old page that was swapped later",
      [
        { ...oldPages[0], removed: true },
        aPage("a", [2, 0, 2], replacing),
        aPage("swap", [3, 0, 1], { batch: { ...oldPages[0].batch, sentAt: minute(3), replaces: oldPages[0].id } }),
      ],
      ["a _", "swap"],
    ],
    [
      "old pages without positions",
      [...["x", "y", "z"].map((name, at) => unnumbered(aPage(name, [at, 0, 1]))), aPage("a", [5, 0, 2], held)],
      ["x y z a _"],
    ],
    [
      "a generated document, which must not come back",
      [aPage("made", [1, 0, 1], { confirmed }), aPage("a", [2, 0, 2], replacing)],
      ["made a _"],
    ],
    ["a dropped upload", [...oldPages, aPage("a", [2, 0, 2], { ...replacing, removed: true })], ["old1 old2"]],
    ["format 20's addition", [...oldPages, aPage("a", [2, 0, 2], { expected: 2, position: 3 })], ["old1 old2 a _"]],
    [
      "format 20's replacement of two batches",
      [
        ...oldPages,
        aPage("a", [2, 0, 4], { ...replacing, expected: 4 }),
        aPage("b", [3, 0, 3], { ...held, expected: 4, position: 2 }),
      ],
      ["a b _ _", "old1 old2"],
    ],
    ["format 20's single page that counts towards three", [aPage("a", [2, 0, 1], { expected: 3 })], ["a _ _"]],
  ])("%s", async (_title, rows, lists) => {
    const paper = await storePaper(rows);
    expect(await paper.migrate()).toEqual({ lists, notices: [] });

    const listed = await paper.readRows();
    await paper.migrate();
    expect(await paper.readRows()).toEqual(listed);
  });

  it("more places than a paper or a transaction may have", async () => {
    const paper = await storePaper([2, 3, 4, 5, 6, 7].flatMap((batch) => pagesOfBatch(batch, 1, held)));
    const { lists } = await paper.migrate();
    expect(lists[0].split(" ")).toHaveLength(120);
  });
});

describe("the requests", () => {
  async function countRequests(operation: string): Promise<number> {
    await storePaper(pagesOfBatch(2, 10, held));
    operations.length = 0;
    await listHeldPages({ table: dynamoWorkTable(localConfig.tables.work), scanner: scanFromStart() });
    return operations.filter((name) => name === operation).length;
  }

  it("are one scan for all kinds of owner", async () => {
    expect(await countRequests("Scan")).toBe(1);
  });

  it("are one query for all pages of a paper", async () => {
    expect(await countRequests("Query")).toBe(1);
  });
});

it.each([
  ["NOMINATION#", "FILE#"],
  ["NOMINATION#", "ANSWER-FILE#"],
  ["PEOPLE-LIST#", "FILE#"],
  ["SUBMISSION#", "FILE#"],
  ["BLOC-MEETING#", "FILE#"],
])("a paper under %s and %s gets its placeholder", async (owner, prefix) => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const [partition, page] = [owner + anId("n", 1), aPage("a", [2, 0, 2], held)];
  await table.write([{ put: { PK: partition, SK: prefix + page.id, ...page } }]);

  await listHeldPages({ table, scanner: scanFromStart() });
  expect((await table.queryAll(DossierFile, { partition, prefix })).map(nameOf).toSorted()).toEqual(["_", "a"]);
});

describe("after a rollback", () => {
  const first = aPage("a", [2, 0, 3], replacing);

  /** Returns a migrated paper, with its placeholders as release 0.20.0 writes them when it clears them. */
  async function rollBack() {
    const paper = await storePaper([...oldPages, first]);
    await paper.migrate();
    const placeholders = (await paper.readRows()).filter(isMissingFile);
    return { ...paper, cleared: placeholders.map(({ position: _position, ...row }) => ({ ...row, removed: true })) };
  }

  it("the earlier release finds its old pages, and its marks on the new ones", async () => {
    const rows = await (await rollBack()).readRows();
    for (const page of [...oldPages, first]) expect(rows).toContainEqual(expect.objectContaining(page));
  });

  it("the next upgrade lists a page that has filled a gap, and a gap whose notice was dismissed", async () => {
    const { write, cleared, migrate } = await rollBack();
    await write([...cleared, aPage("b", [2, 1, 3], replacing)]);
    expect(await migrate()).toEqual({ lists: ["a b _", "old1 old2"], notices: [] });
  });

  it("the next upgrade keeps the old pages if the replacement was dropped", async () => {
    const { write, migrate } = await rollBack();
    await write([{ ...first, removed: true }]);
    expect(await migrate()).toEqual({ lists: ["old1 old2"], notices: [] });
  });

  it("the next upgrade leaves no gap in a paper that was called complete", async () => {
    const { write, migrate } = await rollBack();
    await write([...oldPages.map((page) => ({ ...page, removed: true })), aPage("a", [2, 0, 3])]);
    expect(await migrate()).toEqual({ lists: ["a"], notices: [] });
  });
});
