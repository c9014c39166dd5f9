// @module-tag long

import { expect, it } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { rawSheet } from "./raw-sheet.ts";

it("reads a sheet with a million empty rows", async () => {
  const empty = Array.from({ length: 1_000_000 }, (_, index) => `<x:row r="${index + 2}" s="1"/>`);
  const first = '<x:row r="1"><x:c r="A1" t="str"><x:f>B1</x:f><x:v>a</x:v></x:c></x:row>';

  const outcome = await readSpreadsheet(rawSheet(first + empty.join("")));

  expect(outcome).toMatchObject({ outcome: "read", rows: [{ number: 1, cells: ["a"] }] });
});
