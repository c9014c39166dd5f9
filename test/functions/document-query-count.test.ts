// @module-tag premerge

import { afterAll, beforeAll, it } from "vitest";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { downloadRegistered } from "#functions/campaigns/register/download-registered.handler.ts";
import { printCertificates } from "#functions/decisions/certificates/print-certificates.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { showDraft } from "#functions/decisions/sign/show-draft.handler.ts";
import { printReturnNotice } from "#functions/nominations/letters/print-return-notice.handler.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aNominationInStage, stageRecordFor } from "#test/support/a-nomination.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { aSessionWithResults } from "#test/support/a-session-with-results.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { expectFewReads } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let decision: Decision;
const meter = inProcessReadMeter();
const returnedId = anId("n", 50);

beforeAll(async () => {
  deps = await decisionFixture(meter.through);
  await seedPublishedDecision();
  await seedReturnedDossier();
  const agree = Array.from({ length: 5 }, () => ["agree", "agree"]);
  await deps.sessions.save(aSessionWithResults(aSession({}, { body: "council" }), [{ votes: agree }]));
  await seedPledge();
  const { id } = await deps.draft([await deps.nominate()]);
  await requestSignature(deps, { decisionId: id, taskToken: "waits" });
});
afterAll(() => deps.close());

/** Publishes a decision and closes its nominations. */
const seedPublishedDecision = async () => {
  const { id } = await deps.createApproved(2);
  await issueDecision(deps, { decisionId: id });
  await publishDecision(deps, { decisionId: id });
  decision = await deps.getDecision(id);
  for (const { nominationId } of decision.awardees) {
    const before = (await deps.nominations.find(nominationId))!;
    const after = { ...before, state: "closed", ending: "decided" } as const;
    await deps.nominations.save({ before, after, events: [] });
  }
};

/** Launches a campaign and records a cooperative's signed pledge. */
const seedPledge = async () => {
  const year = { campaignId: "phong-trao", name: "Phong trào", year: 2022, pledge: "Cam kết." };
  const [until, openedAt] = ["2022-12-01", deps.clock.now()];
  const auditEntry = { actor: { kind: "system" }, facts: {} } as const;
  await deps.registry.launchCampaignYear({ ...year, id: anId("c", 1), until, openedAt }, undefined, auditEntry);
  await deps.registry.savePledge(
    {
      campaignId: year.campaignId,
      year: 2022,
      version: 0,
      titles: ["FLAG_VCA"],
      targets: [],
      organisationId: "htx-po-ko",
      name: "HTX Pô Kô",
      allianceId: "lm-kon-tum",
      signed: { personId: "hoa", name: "Y Hoa", position: "Giám đốc", at: openedAt },
    },
    undefined,
  );
};

/** Stores a dossier that its reviewer has returned. */
const seedReturnedDossier = async () => {
  const at = deps.clock.now();
  const waiting = aNominationInStage(at, ["province-review"], {
    id: returnedId,
    holder: { role: "reviewer", organisationId: "lm-kon-tum" },
  });
  const before = await deps.nominations.save({
    after: waiting,
    events: [],
    dossier: {
      nominationId: returnedId,
      number: 1,
      hash: "e".repeat(64),
      nomineeName: "HTX Pô Kô",
      achievements: "",
      earlierAwards: "",
      fileIds: [],
      submittedAt: at,
    },
    stage: {
      ...stageRecordFor(waiting, "review"),
      answer: { outcome: "returned", reasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }] },
      answeredAt: at,
      answeredBy: {
        kind: "person",
        personId: "lan",
        role: "reviewer",
        organisationId: "lm-kon-tum",
      },
    },
  });
  const after = { ...before, state: "returned", visit: 2 } as const;
  await deps.nominations.save({
    before,
    after,
    events: [],
    stage: stageRecordFor(after, "revision"),
  });
};

it("documents need few database reads regardless of data volume", () => {
  const deskRequest = (path: string, params: Readonly<Record<string, string>> = {}) =>
    aSignedInRequest(signedInAs("desk"), { path, params });
  const [honoured] = decision.awardees;
  const nominationId = honoured?.nominationId ?? "";
  return expectFewReads(deps, meter, {
    "a certificate": () =>
      printCertificates(deps, deskRequest(`/nominations/${nominationId}/certificate.pdf`, { id: nominationId })),
    "the certificates of a decision": () =>
      printCertificates(deps, deskRequest("/decisions/1/certificates.pdf", { id: decision.id })),
    "a decision to be signed": () => showDraft(deps, linkRequestBuilder("sign")(deps.signToken())),
    "the notice of a return": () =>
      printReturnNotice(deps, deskRequest("/nominations/1", { id: returnedId, visit: "2" })),
    "the minutes of a session": () => printMinutes(deps, deskRequest("/sessions/1", { id: anId("s", 1) })),
    "who has registered": () =>
      downloadRegistered({ ...deps, makeWorkbook: writeWorkbook }, deskRequest("/campaigns/sheet.xlsx")),
  });
});
