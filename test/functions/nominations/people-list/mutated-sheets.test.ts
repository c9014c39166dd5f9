// @module-tag long

import * as fc from "fast-check";
import { strToU8, unzipSync, zipSync } from "fflate";
import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { peopleSheetText } from "#functions/nominations/people-list/people-list.messages.ts";
import { peopleColumns } from "#functions/nominations/people-list/people-sheet.rules.ts";
import { officerFixture } from "#test/support/officer-fixture.ts";
import { stubDeps } from "#test/support/stub-deps.ts";
import { aPerson, peopleListDriver, type PersonRow, buildPeopleWorkbook } from "./people-list-fixture.ts";

/** Set `SHEETS=10000` for a longer manual run. */
const numRuns = Number(process.env["SHEETS"] ?? 300);
const people = Array.from({ length: 12 }, (_, at) => aPerson(at));

const storedLists: unknown[] = [];
const { clock, nominations, random, registry } = officerFixture();
const lists = peopleListDriver(
  stubDeps({
    clock,
    nominations,
    random,
    registry,
    peopleLists: {
      create: (_list, listed) => {
        storedLists.push(listed);
        return Promise.resolve();
      },
    },
  }),
);

/** Uploads a sheet and asserts that it is either stored whole or rejected with an error message. */
const uploadAndCheck = async (file: Uint8Array | readonly PersonRow[]) => {
  const before = storedLists.length;
  const page = await lists.upload("hoa", file);
  expect(storedLists.length - before).toBe(page.status === 303 ? 1 : 0);
  if (page.status !== 303) {
    expect(page.status).toBe(422);
    expect(page.alerts.join()).not.toBe("");
  }
  return page;
};

const text = fc.oneof(
  fc.string({ unit: "binary", maxLength: 300 }),
  fc.string({ unit: "grapheme", maxLength: 300 }),
  fc.constantFrom("", " ", "\u200b", "=1+1", "'=cmd", "<script>", "0", "Nguyễn Thị Lụa 3"),
  fc.integer({ min: 1, max: 9_000 }).map((length) => "Ư".repeat(length)),
);

it("accepts a sheet with one arbitrary cell, or names that cell in the error", async () => {
  const column = fc.constantFrom(...peopleColumns);
  await fc.assert(
    fc.property(fc.nat(people.length - 1), column, text, async (at, fuzzedColumn, cell) => {
      const page = await uploadAndCheck(people.with(at, { ...people[at], [fuzzedColumn]: cell }));
      const rows = parse(page.html).querySelectorAll("tbody tr");
      const address = `${"ABCDEFG"[peopleColumns.indexOf(fuzzedColumn)]}${at + 2}`;
      const named = rows.map((row) => row.querySelector("th")?.textContent);
      // Of two duplicate rows, the later one is reported.
      const duplicate = fuzzedColumn === "nomineeName" && cell === people[3]?.nomineeName ? ["A5"] : [];
      if (page.status !== 303) expect([address, ...duplicate]).toEqual(expect.arrayContaining(named));
      if (page.status !== 303) expect(named).not.toEqual([]);
    }),
    { numRuns, seed: 419 },
  );
});

/** A corruption of a file in transit: bytes are changed, lost or repeated. */
type Corruption = {
  readonly at: number;
  readonly lost: number;
  readonly instead: Uint8Array;
  readonly times: number;
};

const relativeOffset = fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true });
const specialCharacters = ["<", "&", '"', "\n"].map((mark) => strToU8(mark));
const corruptions: fc.Arbitrary<Corruption[]> = fc.array(
  fc.record({
    at: relativeOffset,
    lost: fc.nat(40),
    instead: fc.oneof(fc.uint8Array({ maxLength: 40 }), fc.constantFrom(...specialCharacters)),
    times: fc.constantFrom(1, 1, 1, 1_000),
  }),
  { minLength: 1, maxLength: 4 },
);

const corrupt = (bytes: Uint8Array, all: readonly Corruption[]) =>
  all.reduce((current, { at, lost, instead, times }) => {
    const from = Math.floor(at * current.length);
    const inserted = Array.from({ length: times }, () => instead);
    return Buffer.concat([current.subarray(0, from), ...inserted, current.subarray(from + lost)]);
  }, bytes);

it("accepts a corrupted file as far as it is readable, or rejects it", async () => {
  const file = await buildPeopleWorkbook(people);
  const parts = unzipSync(file);
  const headerRow = peopleColumns.map((column) => peopleSheetText.heads[column]).join(";");
  const rows = people.map((one) => peopleColumns.map((column) => one[column] ?? "").join(";"));
  const csv = [headerRow, ...rows].join("\n").replaceAll("%; ", "%, ");
  const utf16 = Buffer.from(`\uFEFF${csv}`, "utf16le");
  const intactFiles = [file, strToU8(csv), utf16];
  for (const one of intactFiles) expect((await uploadAndCheck(one)).status).toBe(303);
  const part = fc.constantFrom(...Object.keys(parts));
  const sent = fc.oneof(
    fc.tuple(fc.constantFrom(...intactFiles), corruptions).map(([one, all]) => corrupt(one, all)),
    // Re-zipped, so that the archive itself is valid and only its content is corrupt.
    fc.tuple(part, corruptions).map(([name, all]) => zipSync({ ...parts, [name]: corrupt(parts[name]!, all) })),
  );
  const property = fc.property(sent, async (file) => {
    await uploadAndCheck(file);
  });
  await fc.assert(property, { numRuns, seed: 419 });
});
