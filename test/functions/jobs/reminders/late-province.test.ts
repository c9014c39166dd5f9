// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { reassignStage } from "#functions/desk/actions/reassign-stage.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import type { NominationChange } from "#functions/ports/nominations/nominations.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import { appointPath, deskSeat } from "#schemas/work/obligation.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { sweepLater } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { secondDeskOfficer } from "#test/support/second-desk-officer.ts";

const id = anId("n", 1);
const twoAppraisals = ["province-review", "appraisal", "decision"] as const;

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeEach(async () => {
  deps = await voteFixture();
});
afterEach(() => deps.close());

async function openReview(route: readonly StageName[], current = 0, events: NominationChange["events"] = []) {
  const after = aNominationInStage(deps.clock.now(), route, { award: "MERIT_CHAIR", visit: 0, current });
  await deps.nominations.save({ after, events });
  await openStage(deps, { nominationId: id, current, visit: 1, taskToken: "token" });
}

async function sweepOn(day: string) {
  deps.setNow(`${day}T03:00:00.000Z`);
  await sweepLater(deps);
}

const findDossier = async () => (await deps.nominations.find(id))!;
const openDossier = (who: string) => showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id } }));

async function readHeldNotices(personId: string): Promise<string> {
  const held = await dynamoMailRecords(dynamoWorkTable(localConfig.tables.work)).listHeldForDailyDigest(personId);
  return held.flatMap(({ waiting }) => [waiting?.subject, waiting?.summary, waiting?.text]).join(" ");
}

describe("a province's appraisal that is five working days late", () => {
  it("stays there if the desk has one person, and the administrators are asked", async () => {
    await openReview(twoAppraisals);
    await sweepOn("2022-10-24");

    expect(await findDossier()).toMatchObject({
      holder: { role: "reviewer" },
      wait: { passedOn: { to: "administrator" } },
    });
    expect(await readHeldNotices("admin")).toContain("Cần xử lý thay");
  });

  it("is not reported to the unit as moved if it stays", async () => {
    await openReview(twoAppraisals);
    await sweepOn("2022-10-24");

    const text = await readHeldNotices("hoa");
    expect(text).toContain("vẫn ở nơi thẩm định");
    expect(text).not.toMatch(/đã (được )?chuyển/u);
  });

  it("is not said to have moved in the unit's history either", async () => {
    await openReview(twoAppraisals);
    await sweepOn("2022-10-24");

    const { text } = parsePage(await openDossier("hoa"));
    expect(text).toContain("Chưa có trả lời, đã báo quản trị viên");
    expect(text).not.toContain("đã chuyển người khác");
  });

  it("can still be moved by hand", async () => {
    await openReview(twoAppraisals);
    await sweepOn("2022-10-24");
    expect((await openDossier("admin")).body).toContain(`${id}/reassign`);
  });

  it("moves to a desk of two", async () => {
    await deps.importRegistryFile(secondDeskOfficer);
    await openReview(twoAppraisals);
    await sweepOn("2022-10-24");
    expect((await findDossier()).holder).toEqual(deskSeat);
  });

  it("moves to a desk of one if no second appraisal follows", async () => {
    await openReview(["province-review", "decision"]);
    await sweepOn("2022-10-24");
    expect((await findDossier()).holder).toEqual(deskSeat);
  });
});

describe("the form that moves an appraisal by hand", () => {
  const warning = "Nếu giao cho Nguyễn Thị Sổ, hồ sơ sẽ dừng";
  const readForm = async () =>
    parsePage(await reassignStage(deps, aSignedInRequest(signedInAs("admin"), { params: { id } }))).text;

  it("warns that a desk of one is then barred from its own appraisal", async () => {
    await openReview(twoAppraisals);
    expect(await readForm()).toContain(warning);
  });

  it("has no warning for a desk of two", async () => {
    await deps.importRegistryFile(secondDeskOfficer);
    await openReview(twoAppraisals);
    expect(await readForm()).not.toContain("hồ sơ sẽ dừng");
  });

  it("has no warning if no second appraisal follows", async () => {
    await openReview(["province-review", "decision"]);
    expect(await readForm()).not.toContain("hồ sơ sẽ dừng");
  });
});

describe("a dossier that the desk appraised in its province's place", () => {
  beforeEach(async () => {
    const actor = { kind: "person", personId: "desk", name: "Nguyễn Thị Sổ", ...deskSeat } as const;
    const facts = { stage: "province-review" } as const;
    await openReview(twoAppraisals, 1, [{ kind: "stage-approved", at: deps.clock.now(), actor, facts }]);
    await sweepOn("2022-10-11");
  });

  it("has a second officer as its first remedy", async () => {
    const body = String((await openDossier("admin")).body);
    const appointment = body.indexOf(appointPath(deskSeat.organisationId, "desk"));
    expect(appointment).toBeGreaterThan(0);
    expect(appointment).toBeLessThan(body.indexOf(`${id}/reassign`));
  });

  it("is no longer called stalled once the desk has a second officer, also before the next sweep", async () => {
    const readHome = async () => parsePage(await showHome(deps, aSignedInRequest(signedInAs("admin")))).text;
    expect(await readHome()).toContain("không được tự thẩm định");

    await deps.importRegistryFile(secondDeskOfficer);
    expect(await readHome()).not.toContain("không được tự thẩm định");
  });

  it("gives the province a task for its missing submission", async () => {
    const { text } = parsePage(await showHome(deps, aSignedInRequest(signedInAs("lan"))));
    expect(text).toMatch(/tờ trình[^.]*HTX Pô Kô/u);
  });
});
