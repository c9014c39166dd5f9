// @module-tag premerge

import { afterAll, beforeAll, it } from "vitest";
import { buildMailItem } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { writeDocument } from "#functions/adapters/office/write-document.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { admitLate } from "#functions/campaigns/late/admit-late.handler.ts";
import { registerUnit } from "#functions/campaigns/register/register-unit.handler.ts";
import { showRegistered } from "#functions/campaigns/register/show-registered.handler.ts";
import { listDecisions } from "#functions/decisions/draft/list-decisions.handler.ts";
import { handleBulkAction } from "#functions/desk/actions/handle-bulk-action.handler.ts";
import { remindLateHolders } from "#functions/desk/actions/remind-late/remind-late.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { manageReportConfirmation } from "#functions/nominations/achievement-report/head-confirmation/manage-report-confirmation.handler.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { showNominees } from "#functions/objections/nominees/show-nominees.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { showFairnessReport } from "#functions/reports/fairness/show-report.handler.ts";
import { showResults } from "#functions/reports/results/show-results.handler.ts";
import { showSeason } from "#functions/reports/season/show-season.handler.ts";
import { openSeason } from "#functions/seasons/open-season.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { castBallot } from "#functions/votes/ballot/cast-ballot.handler.ts";
import { showCandidateDossier } from "#functions/votes/ballot/show-candidate-dossier.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { listSessions } from "#functions/votes/session/view/list-sessions.handler.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { createStallRecorder } from "#functions/work/stalls/scan-stalls.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aPageRequest, aBallotRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { expectFewReads } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { realStores } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
const meter = inProcessReadMeter();

beforeAll(async () => {
  deps = await voteFixture({}, meter.through);
  const table = dynamoWorkTable(localConfig.tables.work);
  // Enough nominees and bounced emails to expose a page that reads them one by one.
  for (let number = 11; number < 25; number += 1) {
    const nominee = { kind: "collective", name: "HTX", organisationId: `htx-${number}` } as const;
    await deps.nominate(number, "kon-tum", { nominee });
    const mail = { id: `lost-mail-${number}`, kind: "returned", state: "bounced" } as const;
    const reader = { personId: "hoa", name: "Y Hoa", subject: "-", about: [anId("n", number)] };
    await table.write([{ put: buildMailItem({ ...mail, ...reader, at: deps.clock.now() }) }]);
  }
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "waits" });
  const nominateAtStage = (
    number: number,
    stage: StageName,
    role: "chairman" | "desk" | "reviewer",
    overrides: Partial<Nomination> = {},
  ) =>
    deps.nominate(number, "kon-tum", {
      route: [{ name: stage, secondsToAnswer: 1000 }],
      holder: {
        role,
        organisationId: role === "reviewer" ? "lm-kon-tum" : "lien-minh-htx-viet-nam",
      },
      ownerId: "htx-po-ko",
      ...overrides,
    });
  await deps.nominate(2, "gia-lai", { clusterId: "tay-nguyen" });
  await deps.nominations.save({ after: aDraft({ id: anId("n", 30) }), events: [] });
  const year = { campaignId: "phong-trao", name: "Phong trào", year: 2022, pledge: "Cam kết." };
  const [until, openedAt] = ["2022-12-01", deps.clock.now()];
  const auditEntry = { actor: { kind: "system" }, facts: {} } as const;
  await deps.registry.launchCampaignYear({ ...year, id: anId("c", 1), until, openedAt }, undefined, auditEntry);
  await nominateAtStage(3, "province-review", "reviewer");
  await nominateAtStage(4, "council-vote", "desk");
  await nominateAtStage(6, "appraisal", "desk", {
    published: { from: deps.clock.now(), until: "2022-10-24T16:59:59.999Z" },
  });
  await nominateAtStage(5, "decision", "chairman");
  deps.setNow("2022-11-20T01:00:00.000Z");
  await (
    await createStallRecorder(deps, [])
  )(await loadStageState(3));
  deps.setNow("2022-10-10T01:00:00.000Z");
});
afterAll(() => deps.close());

const loadStageState = async (number: number) => {
  const nomination = (await deps.nominations.find(anId("n", number)))!;
  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  return [{ nomination, stage, adrift: false }];
};

/** Returns the list pages, each requested by the role that sees the most on it. */
const pageRequests = (seen: typeof deps): Readonly<Record<string, () => Promise<Reply>>> => {
  const requestAs = (id: string, path: string, params: Readonly<Record<string, string>> = {}) =>
    aSignedInRequest(signedInAs(id), {
      path,
      params,
      query: new URLSearchParams(path.split("?")[1]),
    });
  // The fixture does not store emails, but the desk page queries bounced ones, so it uses the real
  // stores.
  const deskDeps = realStores(seen.clock);
  const opening = "/sessions/new?season=nam-2022&body=";
  return {
    "an officer's nominations": () => listNominations(seen, requestAs("hoa", "/nominations")),
    "a reviewer's nominations": () => listNominations(seen, requestAs("lan", "/nominations")),
    "choosing an award": () => startNomination(seen, requestAs("hoa", "/nominations/new")),
    "the last part of a report": () =>
      describeNomination(seen, requestAs("hoa", "/nominations/1?part=awards", { id: anId("n", 30) })),
    "the papers of a report": () =>
      manageReportConfirmation(
        { ...seen, inspector: inspectFile, files: filesInMemory() },
        requestAs("hoa", "/nominations/1", { id: anId("n", 30) }),
      ),
    "a nomination": () => showDossier(seen, requestAs("hoa", "/nominations/1", { id: anId("n", 3) })),
    "a draft": () => showDossier(seen, requestAs("hoa", "/nominations/1", { id: anId("n", 30) })),
    "who has registered": () => showRegistered(seen, requestAs("desk", "/campaigns")),
    "who has registered in a province": () => showRegistered(seen, requestAs("lan", "/campaigns")),
    "registering a cooperative": () =>
      registerUnit(seen, requestAs("hoa", "/campaigns/1/units/1", { campaign: anId("c", 1), unit: "htx-po-ko" })),
    "admitting a unit late": () =>
      admitLate(seen, requestAs("desk", "/campaigns/1/late?q=HTX", { campaign: anId("c", 1) })),
    "a new season": () => openSeason(seen, requestAs("desk", "/registry/seasons/new?like=nam-2022")),
    "the desk": () => showDesk(deskDeps, requestAs("desk", "/desk")),
    "the season at a glance": () => showSeason(seen, requestAs("desk", "/desk/season")),
    "several nominations to be helped at once": () =>
      handleBulkAction(seen, requestAs("desk", `/desk/several?n=${anId("n", 3)}&n=${anId("n", 5)}`)),
    "reminding the late holders": () => remindLateHolders(deskDeps, requestAs("desk", "/desk/remind")),
    "the desk, narrowed": () => showDesk(deskDeps, requestAs("desk", "/desk?province=kon")),
    "the desk, at one holder": () => showDesk(deskDeps, requestAs("desk", "/desk?holder=reviewer@lm-kon-tum")),
    "the desk, by a name": () => showDesk(deskDeps, requestAs("desk", "/desk?name=lan")),
    "the desk, narrowed to what is frozen": () => showDesk(deskDeps, requestAs("desk", "/desk?frozen=yes")),
    "the desk's sessions": () => listSessions(seen, requestAs("desk", "/sessions")),
    "a leader's sessions": () => listSessions(seen, requestAs("an-lam-dong", "/sessions")),
    "a session": () => showSession(seen, requestAs("desk", "/sessions/1", { id: anId("s", 1) })),
    "a new session of a cluster": () => openSessionRoute(seen, requestAs("an-lam-dong", `${opening}cluster`)),
    "a new session of the council": () => openSessionRoute(seen, requestAs("desk", `${opening}council`)),
    "a ballot": () => castBallot(seen, aBallotRequest(seen.ballotToken("an-lam-dong"))),
    "a nominee, for who votes": () =>
      showCandidateDossier(
        { ...seen, files: filesInMemory() },
        {
          ...aBallotRequest(seen.ballotToken("an-lam-dong")),
          params: { id: anId("n", 1) },
        },
      ),
    "the report on fairness": () =>
      showFairnessReport({ ...seen, makeWorkbook: writeWorkbook }, requestAs("desk", "/reports/fairness")),
    "who is published": () => showNominees(seen, aPageRequest({ path: "/nominees" })),
    "the results of half a year": () =>
      showResults(
        { ...seen, makeDocument: writeDocument, makeWorkbook: writeWorkbook },
        requestAs("desk", "/reports/results?year=2022&part=H2"),
      ),
    decisions: () => listDecisions(seen, requestAs("desk", "/decisions")),
  };
};

it("pages make the same number of database requests regardless of data volume", () =>
  expectFewReads(deps, meter, pageRequests(deps)));
