import { afterAll, beforeAll, it } from "vitest";
import { writeWorkbook } from "../../functions/adapters/spreadsheets/write-workbook.ts";
import { downloadRegistered } from "../../functions/campaigns/registered/download-registered.ts";
import { printCertificates } from "../../functions/decisions/certificates/print-certificates.ts";
import { issueDecision } from "../../functions/decisions/issue/issue-decision.ts";
import { publishDecision } from "../../functions/decisions/issue/publish-decision.ts";
import { requestSignature } from "../../functions/decisions/sign/request-signature.ts";
import { showDraft } from "../../functions/decisions/sign/show-draft.ts";
import { printReturnNotice } from "../../functions/nominations/letter/print-return-notice.ts";
import { printMinutes } from "../../functions/votes/minutes/print-minutes.ts";
import type { Decision } from "../../schemas/decision.ts";
import { aWaiting, itsStage } from "../support/a-nomination.ts";
import { visitBy, visitByLink } from "../support/a-request.ts";
import { anId, aSession } from "../support/a-session.ts";
import { aSessionWithResults } from "../support/a-session-with-results.ts";
import { signedIn } from "../support/invented.ts";
import { nearMeter } from "../support/read-meter.ts";
import { expectFewReads } from "../support/reads-at-any-size.ts";
import { decisionWorld } from "./decisions/decision-fixture.ts";

let world: Awaited<ReturnType<typeof decisionWorld>>;
let decision: Decision;
const meter = nearMeter();
const returned = anId("n", 50);

beforeAll(async () => {
  world = await decisionWorld(meter.through);
  await decide();
  await giveBack();
  const agree = Array.from({ length: 5 }, () => ["agree", "agree"]);
  await world.sessions.save(
    aSessionWithResults(aSession({}, { body: "council" }), [{ votes: agree }]),
  );
  await register();
  const { id } = await world.draft([await world.nominate()]);
  await requestSignature(world)({ decisionId: id, taskToken: "waits" });
});
afterAll(() => world.close());

/** A decision that stands, with the nominations that it ended. */
const decide = async () => {
  const { id } = await world.approved(2);
  await issueDecision(world)({ decisionId: id });
  await publishDecision(world)({ decisionId: id });
  decision = await world.found(id);
  for (const { nominationId } of decision.awardees) {
    const before = (await world.nominations.find(nominationId))!;
    const after = { ...before, state: "closed", ending: "decided" } as const;
    await world.nominations.save({ before, after, events: [] });
  }
};

/** A cooperative that signed the pledge of a campaign. */
const register = async () => {
  const year = { campaignId: "phong-trao", name: "Phong trào", year: 2022, pledge: "Cam kết." };
  const [until, openedAt] = ["2022-12-01", world.clock.now()];
  const word = { actor: { kind: "system" }, facts: {} } as const;
  await world.registry.launch({ ...year, id: anId("c", 1), until, openedAt }, undefined, word);
  await world.registry.keepPledge(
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

/** A dossier that its reviewer gave back. */
const giveBack = async () => {
  const at = world.clock.now();
  const waiting = aWaiting(at, ["province-review"], {
    id: returned,
    holder: { role: "reviewer", organisationId: "lm-kon-tum" },
  });
  const before = await world.nominations.save({
    after: waiting,
    events: [],
    dossier: {
      nominationId: returned,
      number: 1,
      hash: "e".repeat(64),
      nomineeName: "HTX Pô Kô",
      achievements: "",
      earlierAwards: "",
      fileIds: [],
      submittedAt: at,
    },
    stage: {
      ...itsStage(waiting, "review"),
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
  await world.nominations.save({ before, after, events: [], stage: itsStage(after, "revision") });
};

it("papers are drawn from few reads, however much is stored", () => {
  const by = (path: string, params: Readonly<Record<string, string>> = {}) =>
    visitBy(signedIn("desk"), { path, params });
  const [honoured] = decision.awardees;
  const own = honoured?.nominationId ?? "";
  return expectFewReads(
    world,
    meter,
    {
      "a certificate": () =>
        printCertificates(world)(by(`/nominations/${own}/certificate.pdf`, { id: own })),
      "the certificates of a decision": () =>
        printCertificates(world)(by("/decisions/1/certificates.pdf", { id: decision.id })),
      "a decision to be signed": () => showDraft(world)(visitByLink("sign")(world.signToken())),
      "the notice of a return": () =>
        printReturnNotice(world)(by("/nominations/1", { id: returned, visit: "2" })),
      "the minutes of a session": () =>
        printMinutes(world)(by("/sessions/1", { id: anId("s", 1) })),
      "who has registered": () =>
        downloadRegistered({ ...world, makeWorkbook: writeWorkbook })(by("/campaigns/sheet.xlsx")),
    },
    {
      longerChains: {
        "a decision to be signed": 7,
      },
    },
  );
});
