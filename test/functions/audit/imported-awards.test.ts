// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { AwardRow } from "#functions/adapters/dynamodb/awards/dynamo-imported-awards.ts";
import type { ItemKey } from "#functions/adapters/dynamodb/keys.ts";
import { buildAwardKey, buildPastAwardWrite } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { buildQrCode } from "#functions/adapters/pdf/drawing/qr-code.ts";
import { showAwards } from "#functions/decisions/unit-awards/show-awards.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

const unit = { kind: "cooperative", province: "Kon Tum", from: "1990-01-01", name: "HTX Cũ" };
const organisations = [
  { ...unit, id: "htx-cu" },
  { ...unit, id: "htx-trung-ten" },
  { ...unit, id: "htx-hop-nhat", name: "HTX Hợp Nhất", predecessors: ["htx-cu"] },
];
const award: PastAward = {
  organisationId: "htx-cu",
  award: "MERIT_CHAIR",
  nominee: "HTX Cũ",
  year: 1998,
  citation: "77/QĐ-LMHTXVN",
};
const key = buildAwardKey(award);
const elsewhere = { ...award, organisationId: "htx-trung-ten" };

let season: Awaited<ReturnType<typeof startDecidedSeason>>;
let signature: string | undefined;

const load = (loaded: PastAward) =>
  season.deps.importRegistryFile(RegistryFile.parse({ organisations, pastAwards: [loaded] }));
const readSignature = async () => (await dynamoWorkTable(localConfig.tables.work).get(AwardRow, key))?.signature;
const readPage = async (id: string): Promise<string[]> => {
  const request = aPageRequest({ path: `/units/${id}/awards`, params: { unit: id } });
  const { body } = await showAwards({ ...season.deps, drawCode: buildQrCode }, request);
  return parse(String(body))
    .querySelectorAll("tbody tr")
    .map(({ textContent }) => textContent);
};
/** Writes a row with the genuine row's signature, unless `fields` replaces it. */
const putRow = (row: PastAward, fields: object = {}, at: ItemKey = buildAwardKey(row)) =>
  season.tamper("work", at, () => ({
    ...buildPastAwardWrite(row, unit).put,
    signature,
    ...fields,
    ...at,
  }));
const deleteRow = () => season.tamper("work", key, () => undefined);

beforeAll(async () => {
  season = await startDecidedSeason();
  await load(award);
  signature = await readSignature();
});
afterEach(() => season.restore());
afterAll(async () => {
  await season.close();
  await season.remove();
});

it("shows a genuine row for its unit and the unit's successor, and finds no difference", async () => {
  for (const id of ["htx-cu", "htx-hop-nhat"])
    expect(await readPage(id)).toEqual([expect.stringContaining("77/QĐ-LMHTXVN")]);
  expect(await season.findDifferences("decisions")).toEqual([]);
});

it.each<[string, () => Promise<void>, number]>([
  ["moved to another unit", () => deleteRow().then(() => putRow(elsewhere)), 0],
  ["moved by its key alone", () => deleteRow().then(() => putRow(award, {}, buildAwardKey(elsewhere))), 0],
  ["copied within its unit", () => putRow(award, {}, { ...key, SK: `${key.SK}0` }), 1],
  [
    "invented",
    () =>
      season.tamper("work", buildAwardKey(elsewhere), () => ({
        ...buildPastAwardWrite(elsewhere, unit).put,
      })),
    1,
  ],
  ["invented with a borrowed signature", () => putRow({ ...award, year: 2020 }), 1],
  ["given another citation", () => putRow({ ...award, citation: "78/QĐ-LMHTXVN" }), 0],
  ["given a revocation", () => putRow({ ...award, revokedBy: "80/QĐ-LMHTXVN" }), 0],
  ["given a malformed signature", () => putRow(award, { signature: 7 }), 0],
])("hides and names a row that was %s", async (_, tamper, genuineRows) => {
  await tamper();
  expect(await readPage("htx-trung-ten")).toEqual([]);
  expect(await readPage("htx-cu")).toHaveLength(genuineRows);
  expect(await season.findDifferences("decisions")).toEqual([
    expect.stringMatching(/^the imported award at ORG#htx-.* has no valid signature: MERIT_CHAIR/u),
  ]);
});

it("does not sign an unchanged row again", async () => {
  await load(award);
  expect(signature).toBeDefined();
  expect(await readSignature()).toBe(signature);
});

it("repairs a changed row on reload, without signing its forged fields", async () => {
  await putRow({ ...award, revokedBy: "80/QĐ-LMHTXVN" });
  await load(award);
  expect(await readPage("htx-cu")).toEqual([expect.not.stringContaining("80/QĐ-LMHTXVN")]);
  expect(await season.findDifferences("decisions")).toEqual([]);
});

it("signs a file's revocation, and keeps it when an older file is loaded", async () => {
  // Makes `restore` undo the loads.
  await putRow(award);
  for (const loaded of [{ ...award, revokedBy: "80/QĐ-LMHTXVN" }, award]) {
    await load(loaded);
    expect(await readPage("htx-cu")).toEqual([expect.stringContaining("80/QĐ-LMHTXVN")]);
    expect(await season.findDifferences("decisions")).toEqual([]);
  }
});
