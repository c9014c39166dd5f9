import fc from "fast-check";
import { strToU8, unzipSync, zipSync } from "fflate";
import { parse } from "node-html-parser";
import { beforeAll, expect, it } from "vitest";
import { peopleSheet } from "../../../../functions/nominations/by-sheet/by-sheet.messages.ts";
import { peopleColumns } from "../../../../functions/nominations/by-sheet/people-sheet.rules.ts";
import { aWorld } from "../../../support/a-fixture.ts";
import { officerWorld } from "../../../support/officer-fixture.ts";
import { aPerson, peopleListsOf, type PersonRow, writtenSheet } from "./a-people-sheet.ts";

/** More by hand: `SHEETS=10000`. */
const numRuns = Number(process.env["SHEETS"] ?? 300);
const people = Array.from({ length: 12 }, (_, at) => aPerson(at));

const kept: unknown[] = [];
const { clock, nominations, random, registry } = officerWorld();
const lists = peopleListsOf(
  aWorld({
    clock,
    nominations,
    random,
    registry,
    peopleLists: {
      keep: (_list, listed) => {
        kept.push(listed);
        return Promise.resolve();
      },
    },
  }),
);

/** Sends a sheet: it is kept whole, or the page says what is wrong. */
const send = async (file: Uint8Array | readonly PersonRow[]) => {
  const [before, begun] = [kept.length, performance.now()];
  const page = await lists.send("hoa", file);
  expect(performance.now() - begun).toBeLessThan(5_000);
  expect(kept.length - before).toBe(page.status === 303 ? 1 : 0);
  if (page.status !== 303) {
    expect(page.status).toBe(422);
    expect(page.alerts.join()).not.toBe("");
  }
  return page;
};

// What reads spreadsheets is loaded with the first.
beforeAll(() => lists.send("hoa", people));

const text = fc.oneof(
  fc.string({ unit: "binary", maxLength: 300 }),
  fc.string({ unit: "grapheme", maxLength: 300 }),
  fc.constantFrom("", " ", "\u200b", "=1+1", "'=cmd", "<script>", "0", "Nguyễn Thị Lụa 3"),
  fc.integer({ min: 1, max: 9_000 }).map((length) => "Ư".repeat(length)),
);

it("a sheet with one odd cell is taken, or that cell is named", async () => {
  const column = fc.constantFrom(...peopleColumns);
  await fc.assert(
    fc.asyncProperty(fc.nat(people.length - 1), column, text, async (at, odd, cell) => {
      const page = await send(people.with(at, { ...people[at], [odd]: cell }));
      const rows = parse(page.html).querySelectorAll("tbody tr");
      const address = `${"ABCD"[peopleColumns.indexOf(odd)]}${at + 2}`;
      const named = rows.map((row) => row.querySelector("th")?.textContent);
      // Of two who are one, the later is named.
      const twin = odd === "nomineeName" && cell === people[3]?.nomineeName ? ["A5"] : [];
      if (page.status !== 303) expect([address, ...twin]).toEqual(expect.arrayContaining(named));
      if (page.status !== 303) expect(named).not.toEqual([]);
    }),
    { numRuns, seed: 419 },
  );
});

/** What goes wrong with a file on its way: bytes are changed, lost or repeated. */
type Damage = {
  readonly at: number;
  readonly lost: number;
  readonly instead: Uint8Array;
  readonly times: number;
};

const somewhere = fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true });
const marks = ["<", "&", '"', "\n"].map((mark) => strToU8(mark));
const damages: fc.Arbitrary<Damage[]> = fc.array(
  fc.record({
    at: somewhere,
    lost: fc.nat(40),
    instead: fc.oneof(fc.uint8Array({ maxLength: 40 }), fc.constantFrom(...marks)),
    times: fc.constantFrom(1, 1, 1, 1_000),
  }),
  { minLength: 1, maxLength: 4 },
);

const damaged = (bytes: Uint8Array, all: readonly Damage[]) =>
  all.reduce((now, { at, lost, instead, times }) => {
    const from = Math.floor(at * now.length);
    const more = Array.from({ length: times }, () => instead);
    return Buffer.concat([now.subarray(0, from), ...more, now.subarray(from + lost)]);
  }, bytes);

it("a damaged file is taken as far as it can be read, or refused", async () => {
  const file = await writtenSheet(people);
  const parts = unzipSync(file);
  const heads = peopleColumns.map((column) => peopleSheet.heads[column]).join(";");
  const rows = people.map((one) => peopleColumns.map((column) => one[column] ?? "").join(";"));
  const csv = [heads, ...rows].join("\n").replaceAll("%; ", "%, ");
  const wide = Buffer.from(`\uFEFF${csv}`, "utf16le");
  const whole = [file, strToU8(csv), wide];
  for (const one of whole) expect((await send(one)).status).toBe(303);
  const part = fc.constantFrom(...Object.keys(parts));
  const sent = fc.oneof(
    fc.tuple(fc.constantFrom(...whole), damages).map(([one, all]) => damaged(one, all)),
    // Packed again, so that what reads the archive finds nothing wrong with it.
    fc
      .tuple(part, damages)
      .map(([name, all]) => zipSync({ ...parts, [name]: damaged(parts[name]!, all) })),
  );
  const property = fc.asyncProperty(sent, async (file) => {
    await send(file);
  });
  await fc.assert(property, { numRuns, seed: 419 });
});
