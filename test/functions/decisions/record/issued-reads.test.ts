// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { buildPastAwardWrite } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { rewordLine } from "#functions/decisions/amend/reword-line.ts";
import { loadCertificates } from "#functions/decisions/certificates/load-certificates.ts";
import { legalTermsOn } from "#functions/decisions/document/legal-terms.rules.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Decision } from "#schemas/decision.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { cloneRecords } from "#test/support/many-records.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionPageFixture } from "../page-fixture.ts";

/** More than a page may read, so that one read for each awardee fails. */
const awardeeCount = 510;
const award = "FIGHTER_BASE";
const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof decisionPageFixture>>;
let decision: Decision;

/** Stores an awardee's nomination, unit and row in the register, without the slow acts that lead to them. */
async function storeAwardees(): Promise<Decision["awardees"]> {
  cloneRecords(deps.databaseFile, awardeeCount);
  const { items } = await deps.nominations.listByStage("dot-xuat", "decision", { limit: awardeeCount });
  const sample = (await deps.registry.findOrganisation("htx-quy-anh"))!;
  const units = items.map((_, index) => ({
    ...sample,
    id: `unit-${index + 1}`,
    name: `HTX số ${index + 1}`,
    place: `thôn ${index + 1}`,
  }));
  await deps.importRegistryFile(RegistryFile.parse({ organisations: units }));

  const rows = units.map((unit) =>
    buildPastAwardWrite({ organisationId: unit.id, nominee: "Ka Hiên", award, year: 2022 }, unit),
  );
  const table = dynamoWorkTable(localConfig.tables.work);
  for (let start = 0; start < rows.length; start += 50) await table.write(rows.slice(start, start + 50));

  return units.map(({ id, name }, index) => ({
    nominationId: items[index]!.id,
    nominee: { kind: "individual", name: "Ka Hiên", position: "Kế toán", organisationId: id },
    organisationName: name,
    province: "Lâm Đồng",
  }));
}

beforeAll(async () => {
  deps = await decisionPageFixture(meter.through);
  const draft = await deps.draftFor(1);
  await deps.presentToSigner(draft);
  const awardees = await storeAwardees();

  const session = await deps.sessions.save(
    aSession({ nominees: awardeeCount }, { body: "council", state: "announced" }),
  );
  const legalTerms = legalTermsOn(award, "2026-11-10");
  const issued = await deps.publish(draft);
  decision = await deps.decisions.save({ ...issued, award, awardees, legalTerms, sessionId: session.id });
});
afterAll(() => deps.close());

async function readWithinBudget<Result>(read: () => Promise<Result>): Promise<Result> {
  const result = Promise.withResolvers<Result>();
  const reads = await meter.measure(async () => {
    result.resolve(await withRequestCache(read));
  });
  for (const figure of ["requests", "items", "kilobytes"] as const)
    expect.soft(reads[figure], figure).toBeLessThanOrEqual(pageReadBudget[figure]);
  return result.promise;
}

async function openAsDesk({ id }: Decision, page = "1") {
  const request = aSignedInRequest(signedInAs("desk"), { params: { id }, query: new URLSearchParams({ page }) });
  return parsePage(await readWithinBudget(() => showDecision(deps, request))).text;
}

it("shows the desk one page of the awardees, with their numbers and addresses in the decision", async () => {
  const text = await openAsDesk(decision, "2");
  expect(text).toContain("Danh sách: 510 cá nhân");
  expect(text).toContain("Trang 2/6");
  expect(text).toMatch(/101\. Ka Hiên\s*Kế toán, HTX số 101, thôn 101/u);
  expect(text.match(/\d+\. Ka Hiên/gu)).toHaveLength(100);
});

it("keeps each place that was read from the signed file with its awardee", async () => {
  const signedPlaces = decision.awardees.map((_, index) => `nơi ký ${index + 1}`);
  const restored = await deps.decisions.save({ ...decision, id: anId("d", 901), signedPlaces, version: 0 });
  expect(await openAsDesk(restored, "6")).toMatch(/510\. Ka Hiên\s*Kế toán, nơi ký 510/u);
});

it.each([
  ["a long decision", awardeeCount, 902, "1.290.300.000 đồng"],
  ["a short decision in a year with many titles", 6, 903, "15.180.000 đồng"],
])("says that the total of %s is before deductions", async (_which, count, number, total) => {
  const awardees = decision.awardees.slice(0, count);
  const saved = await deps.decisions.save({ ...decision, id: anId("d", number), awardees, version: 0 });
  expect(await openAsDesk(saved)).toContain(`${total} (chưa trừ`);
});

it("shows the signer the issued decision", async () => {
  const request = linkRequestBuilder("sign")(deps.signToken());
  const drawCode = () => ({ size: 1, bars: [] });
  const reply = await readWithinBudget(() => signDecision({ ...deps, drawCode }, request));
  expect(parsePage(reply).text).toContain("cho 510 cá nhân");
});

it("shows the form that rewords one line", async () => {
  const query = new URLSearchParams({ nomination: decision.awardees[299]!.nominationId });
  const request = aSignedInRequest(signedInAs("desk"), { params: { id: decision.id }, query });
  expect(parsePage(await readWithinBudget(() => rewordLine(deps, request))).text).toContain("HTX số 300, thôn 300");
});

it("loads one awardee's certificate, which her dossier shows", async () => {
  const query = { decisionId: decision.id, only: [decision.awardees[299]!.nominationId], isMock: true };
  expect(JSON.stringify(await readWithinBudget(() => loadCertificates(deps, query)))).toContain("HTX số 300, thôn 300");
});
