// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { recoverSignedPlaces } from "#functions/audit/recover-signed-places.ts";
import { printCertificates } from "#functions/decisions/certificates/print-certificates.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { IssuedDocument } from "#schemas/decision.ts";
import { endedDecisionDigest } from "#schemas/rules/decisions/decision-digest.rules.ts";
import { aPageRequest, aSignedInRequest, aViewer } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
});
afterEach(() => deps.close());

/** Issues a decision as an earlier release did, then moves its unit without keeping the old address. */
async function issueAndMove(awardees: number, rewrite: (paper: IssuedDocument) => IssuedDocument) {
  const { id } = await deps.createApproved(awardees);
  const drawDecision: typeof deps.drawDecision = (paper) => deps.drawDecision(rewrite(paper));
  await issueDecision({ ...deps, drawDecision }, { decisionId: id });
  await publishDecision(deps, { decisionId: id });
  await dynamoWorkTable(localConfig.tables.work).write([
    { at: keys.organisation("htx-quy-anh"), set: { place: "xã Mới" } },
  ]);
  const request = aSignedInRequest(aViewer("desk"), { params: { id } });
  const drawCertificates = (paper: unknown) => Promise.resolve(Buffer.from(JSON.stringify(paper)));
  return {
    digest: async () => endedDecisionDigest(await deps.getDecision(id), deps.hasher),
    page: async () => parsePage(await showDecision(deps, request)).text,
    certificates: async () => String((await printCertificates({ ...deps, drawCertificates }, request)).body),
  };
}

const withoutRecord = ({ record: _record, ...printed }: IssuedDocument) => printed;

it.each([
  ["1, naming one awardee in a sentence", 1, withoutRecord],
  ["1, with a list", 2, withoutRecord],
  ["1, with an annex", 7, withoutRecord],
  ["4", 2, (paper: IssuedDocument) => paper],
])("keeps the signed address of a decision of format %s", async (_name, awardees, rewrite) => {
  const { page, certificates, digest } = await issueAndMove(awardees, rewrite);
  const [printed, before] = [await certificates(), await digest()];
  await recoverSignedPlaces(deps);
  for (const text of [printed, await page()]) {
    expect(text).toMatch(/[Tt]hành phố Bảo Lộc, tỉnh Lâm Đồng/u);
    expect(text).not.toContain("xã Mới");
  }
  expect(await digest()).toBe(before);
  const verified = await verifyDecision(deps, aPageRequest({ params: { number: "1", year: "2022" } }));
  expect(parsePage(verified).text).toContain("Quyết định này do Liên minh HTX Việt Nam ban hành");
});

it("names only the province if the signed text does not show the address", async () => {
  const { page, certificates } = await issueAndMove(1, (paper) => ({
    ...withoutRecord(paper),
    articles: [{ paragraphs: ["Tặng Cờ thi đua."] }],
  }));
  await recoverSignedPlaces(deps);
  for (const text of [await certificates(), await page()]) {
    expect(text).toContain("tỉnh Lâm Đồng");
    expect(text).not.toContain("xã Mới");
  }
});
