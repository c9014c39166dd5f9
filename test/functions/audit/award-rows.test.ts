// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { buildAwardKey, buildPastAwardWrite } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { buildQrCode } from "#functions/adapters/pdf/drawing/qr-code.ts";
import { showAwards } from "#functions/decisions/unit-awards/show-awards.handler.ts";
import { loadDecisionVerification } from "#functions/decisions/verify/verification.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

let season: Awaited<ReturnType<typeof startDecidedSeason>>;
let row: PastAward;
let genuine: string[];
const unit = { kind: "cooperative", province: "Kon Tum", from: "2010-01-01" };
const other = "htx-ke-khac";

const readAwards = async (unit: string): Promise<string[]> => {
  const request = aPageRequest({ path: `/units/${unit}/awards`, params: { unit } });
  const { body } = await showAwards({ ...season.deps, drawCode: buildQrCode }, request);
  return parse(String(body))
    .querySelectorAll("tbody tr")
    .map(({ textContent }) => textContent);
};

beforeAll(async () => {
  season = await startDecidedSeason();
  const { deps, decisionId } = season;
  const { nominee } = (await deps.decisions.find(decisionId))!.awardees[0]!;
  const organisations = [nominee.organisationId, other].map((id) => ({ ...unit, id, name: nominee.name }));
  await deps.importRegistryFile(RegistryFile.parse({ organisations }));
  row = (await deps.registry.listPastAwards(nominee.organisationId)).find((one) => one.nominee === nominee.name)!;
  genuine = await readAwards(row.organisationId);
});
afterEach(() => season.restore());
afterAll(async () => {
  await season.close();
  await season.remove();
});

const putRow = (change: Partial<PastAward>) => {
  const forged = { ...row, ...change };
  return season.tamper("work", buildAwardKey(forged), () => ({
    ...buildPastAwardWrite(forged, unit).put,
  }));
};
const deleteRow = () => season.tamper("work", buildAwardKey(row), () => undefined);
const moveRow = (change: Partial<PastAward>) => deleteRow().then(() => putRow(change));

describe("an award's row", () => {
  it("is shown and fits while untouched", async () => {
    expect(genuine.join()).toContain("01/QĐ-LMHTXVN");
    expect(await season.findDifferences("decisions")).toEqual([]);
  });

  it.each<[string, () => Promise<void>]>([
    ["moved to a unit of the same name", () => moveRow({ organisationId: other })],
    ["moved to a person", () => moveRow({ nominee: "Y Mẫu" })],
    ["moved and passed off as an earlier award", () => moveRow({ organisationId: other, decidedHere: false })],
    ["copied", () => putRow({ organisationId: other })],
    ["added with an invented decision", () => putRow({ organisationId: other, citation: "09/QĐ-LMHTXVN, 2022-10-20" })],
    ["deleted", deleteRow],
    ["given another award", () => moveRow({ award: "MERIT_BCH" })],
    ["given another date", () => putRow({ citation: "01/QĐ-LMHTXVN, 2022-01-01" })],
    ["given a forged revocation", () => putRow({ revokedBy: "02/QĐ-LMHTXVN, ngày 01/11/2022" })],
  ])("%s changes no public page, and the audit finds it", async (_, tamper) => {
    await tamper();
    expect(await readAwards(row.organisationId)).toEqual(genuine);
    expect(await readAwards(other)).toEqual([]);
    for (const subject of ["01/2022", "decisions"])
      expect((await season.findDifferences(subject)).join()).toMatch(/has no row|states this row/u);
  });
});

it("a changed unit id in a decision is not confirmed or linked", async () => {
  const { deps, decisionId } = season;
  const { awardees } = (await deps.decisions.find(decisionId))!;
  await season.tamper("work", keys.decision(decisionId), (item) => ({
    ...item,
    awardees: awardees.map((one) => ({
      ...one,
      nominee: { ...one.nominee, organisationId: other },
    })),
  }));
  await putRow({ organisationId: other });
  const { proof, units } = (await loadDecisionVerification(deps, 1, 2022))!;
  expect([proof, units[0]]).toEqual(["contradicted", row.organisationId]);
  expect(await readAwards(other)).toEqual([]);
  expect((await season.findDifferences()).join()).toContain("awardees: ");
});
