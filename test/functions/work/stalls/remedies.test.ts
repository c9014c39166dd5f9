// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { handleBulkAction } from "#functions/desk/actions/handle-bulk-action.handler.ts";
import { reassignStage } from "#functions/desk/actions/reassign-stage.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { recordAwaitedApprovals } from "#functions/jobs/record-awaited-approvals.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { buildStall } from "#functions/work/stalls/stall.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { registryFormDriver } from "#test/functions/registry/registry-forms.ts";
import { aReviewRequest, aSeatRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const id = anId("n", 1);
const actor = { kind: "system" } as const;
const readActions = async (who: string) => {
  const { body } = await showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id } }));
  return parse(String(body)).querySelector(".trace")!;
};

async function pressFirstButton(who: string) {
  const inputs = (await readActions(who)).querySelector(".button")!.closest("form")!.querySelectorAll("input");
  const form = new URLSearchParams(inputs.map(({ attributes }) => [attributes["name"]!, attributes["value"]!]));
  await handleBulkAction(deps, aSignedInRequest(signedInAs(who), { method: "POST", form }));
}

it.each(["admin", "desk"])("lets %s restart a failed workflow with the first button", async (who) => {
  const nomination = await deps.nominate(1);
  deps.engine.states.set(id, "ended");
  await deps.stalls.saveMany([{ nominationId: id, stall: buildStall(nomination, "adrift", nomination.since) }]);
  await pressFirstButton(who);
  expect([deps.started.map((one) => one.id), await deps.stalls.listAll()]).toEqual([[id], []]);
});

it("says on the board that a workflow is being run again, not that it has moved", async () => {
  const nomination = await deps.nominate(1);
  deps.engine.states.set(id, "ended");
  await deps.stalls.saveMany([{ nominationId: id, stall: buildStall(nomination, "adrift", nomination.since) }]);
  const board = parse(String((await showDesk(deps, aSignedInRequest(signedInAs("desk")))).body));
  const inputs = board.querySelector("input[name=act][value=run]")!.closest("form")!.querySelectorAll("input");
  const form = new URLSearchParams(inputs.map(({ attributes }) => [attributes["name"]!, attributes["value"]!]));

  const { headers } = await handleBulkAction(deps, aSignedInRequest(signedInAs("desk"), { method: "POST", form }));
  expect(headers).toMatchObject({ location: "/desk?said=resumed" });
});

describe("a workflow that fails at every run", () => {
  async function failAndSweep() {
    deps.engine.states.set(id, "ended");
    await sweepDeadlines(deps);
    return (await deps.stalls.listAll()).map(({ kind }) => kind);
  }

  it("is shown after its third failure, and again after the failure that follows the button", async () => {
    await deps.nominate(1);
    expect([await failAndSweep(), await failAndSweep(), await failAndSweep()]).toEqual([[], [], ["adrift"]]);

    await pressFirstButton("desk");
    expect(await deps.stalls.listAll()).toEqual([]);
    expect(await failAndSweep()).toEqual(["adrift"]);
  });

  it("is shown on the dossiers of its decision, whose execution the button restarts", async () => {
    const decisionId = anId("d", 1);
    await deps.nominate(1, { route: [{ name: "decision", secondsToAnswer: 86_400 }] });
    await draftDecisionForGroup(deps, { id: decisionId, seasonId: "dot-xuat", award: "MERIT_CHAIR", actor });
    await deps.nominate(2);
    await expectStallAndRestart(decisionId);
  });

  it("is shown on the dossiers of its vote, whose execution the button restarts", async () => {
    const { since } = await deps.nominate(1, { route: [{ name: "council-vote", secondsToAnswer: 86_400 }] });
    const session = aSession({}, { body: "council", seasonId: "dot-xuat", opensAt: since, listedIds: [id] });
    await deps.sessions.save({ ...session, version: 0 });
    await deps.nominate(2);
    await expectStallAndRestart(session.id);
  });

  it("is no longer shown on the decision's other dossiers, unless their own workflow fails too", async () => {
    const decisionId = anId("d", 1);
    for (const number of [1, 2, 3])
      await deps.nominate(number, { route: [{ name: "decision", secondsToAnswer: 86_400 }] });
    await draftDecisionForGroup(deps, { id: decisionId, seasonId: "dot-xuat", award: "MERIT_CHAIR", actor });
    deps.engine.states.set(decisionId, "ended");
    for (let run = 1; run <= 3; run += 1) {
      deps.engine.states.set(anId("n", 3), "ended");
      await sweepDeadlines(deps);
    }
    expect(await listAdrift()).toHaveLength(3);

    await pressFirstButton("desk");
    expect(await listAdrift()).toMatchObject([{ nominationId: anId("n", 3) }]);
  });

  const listAdrift = async () => (await deps.stalls.listAll()).filter(({ kind }) => kind === "adrift");

  async function expectStallAndRestart(recordId: string) {
    deps.engine.states.set(recordId, "ended");
    for (let run = 1; run <= 2; run += 1) await sweepDeadlines(deps);
    expect(await listAdrift()).toEqual([]);

    await sweepDeadlines(deps);
    expect(await listAdrift()).toMatchObject([{ nominationId: id }]);

    const startCount = deps.started.length;
    await pressFirstButton("desk");
    expect(deps.started.slice(startCount)).toMatchObject([{ id: recordId }]);
    expect(await listAdrift()).toEqual([]);
  }

  it("is no longer shown once a run has lasted until the next sweep", async () => {
    await deps.nominate(1);
    for (let run = 1; run <= 3; run += 1) await failAndSweep();

    deps.engine.states.set(id, "running");
    await sweepDeadlines(deps);
    expect(await deps.stalls.listAll()).toEqual([]);
  });
});

const load = (file: object) => deps.importRegistryFile(RegistryFile.parse(file));
const from = "2021-01-01";

async function returnDossier(owner: { readonly ownerId?: string; readonly allianceId?: string } = {}) {
  await deps.nominate(1, { ...owner, current: 1 });
  const answer = { answer: "return", "why-minutes": "Thiếu chữ ký." };
  await reviewDossier(deps, aReviewRequest(deps.tokens("desk")[0] ?? "", answer));
  await awaitRevision(deps, { nominationId: id, current: 1, visit: 2, taskToken: "revise" });
}

it.each([
  ["an alliance", { ownerId: "lm-gia-lai", allianceId: "lm-gia-lai" }],
  ["a national unit", { ownerId: "truong", allianceId: nationalAllianceId }],
])("offers only the administrator to appoint the officer of %s", async (_, owner) => {
  await load({ organisations: [{ id: "truong", kind: "unit", name: "Trường Cán bộ", province: "Hà Nội", from }] });
  await returnDossier(owner);
  expect((await readActions("admin")).querySelector(".button")?.text).toBe("Ghi người phụ trách");
  const forDesk = await readActions("desk");
  expect([forDesk.querySelector(".button"), forDesk.text]).toEqual([null, expect.stringContaining("Người quản trị")]);
});

describe("an officer whose address bounces", () => {
  const secondSeat = { role: "reviewer", organisationId: "lm-dak-lak", personId: "hoa", from };
  const bounce = () => recordBounce(deps, { mailId: deps.mails.findLast(({ to }) => to.personId === "hoa")!.id });
  const readOffers = async (who: string) => {
    const board = parsePage(await showDesk(deps, aSignedInRequest(signedInAs(who))));
    return [(await readActions(who)).text, board.text].map((text) => text.includes("Sửa địa chỉ thư"));
  };

  it.each([
    ["no other seat", {}, [], true],
    ["another unit's seat", {}, [{ ...secondSeat, role: "officer", organisationId: "htx-khac" }], true],
    [
      "an alliance's seat",
      { ownerId: "lm-dak-lak", allianceId: "lm-dak-lak" },
      [{ ...secondSeat, role: "officer" }],
      true,
    ],
    ["a reviewer's seat", {}, [secondSeat], false],
    ["a future reviewer's seat", {}, [{ ...secondSeat, from: "2022-12-01" }], false],
  ])("with %s is offered to the desk only if the form accepts the desk", async (_, owner, roles, isForDesk) => {
    await load({ roles });
    await returnDossier(owner);
    await bounce();
    expect(await readOffers("desk")).toEqual([isForDesk, isForDesk]);
    expect(await readOffers("admin")).toEqual([true, true]);
    deps.setNow("2022-10-11T03:00:00.000Z");
    await sweepDeadlines(deps);
    const notices = deps.mails.filter(({ subject }) => subject.startsWith("Hồ sơ vướng, cần người quản trị"));
    expect(notices.map(({ to }) => to.personId)).toEqual(isForDesk ? [] : ["admin"]);
    const sent = registryFormDriver(deps).correct("desk", "hoa", { email: "hoa@elsewhere.example" });
    await (isForDesk
      ? expect(sent).resolves.toMatchObject({ status: 303 })
      : expect(sent).rejects.toMatchObject({ name: "Forbidden" }));
  });

  it("is no longer offered a reminder", async () => {
    await returnDossier();
    expect((await readActions("desk")).text).toContain("Nhắc lại");
    await bounce();
    expect((await readActions("desk")).text).not.toContain("Nhắc lại");
  });

  it("is offered to the desk again once her other seat has ended", async () => {
    await load({ roles: [secondSeat] });
    await returnDossier();
    await bounce();
    await load({ roles: [{ ...secondSeat, until: "2022-09-30" }] });
    await sweepDeadlines(deps);
    expect(await readOffers("desk")).toEqual([true, true]);
  });
});

it("says so instead of showing the form, if no seat can take a review", async () => {
  await deps.nominate(1);
  const others = sampleRegistry.roles.filter(({ personId }) => ["binh", "desk"].includes(personId));
  await load({ roles: others.map((role) => ({ ...role, until: "2022-09-30" })) });
  const page = parsePage(await reassignStage(deps, aSignedInRequest(signedInAs("admin"), { params: { id } })));
  expect([page.buttons, page.text]).toEqual([[], expect.stringContaining("Không có nơi nào khác")]);
});

it("notes who must approve a correction, until it is answered", async () => {
  await registryFormDriver(deps).correct("admin", "chu-tich", { email: "ky@elsewhere.example" });
  await recordAwaitedApprovals(deps);
  const approvers = ["chu-tich", "council-1"].map((one) => signedInAs(one).person.name);
  expect(await deps.stalls.listAwaitedApprovals()).toEqual([{ personId: "chu-tich", approvers }]);
  await answerProposal(deps, aSeatRequest(deps.mailedTokens("seat", "council-1")[0] ?? "", { answer: "refused" }));
  await recordAwaitedApprovals(deps);
  expect(await deps.stalls.listAwaitedApprovals()).toEqual([]);
});
