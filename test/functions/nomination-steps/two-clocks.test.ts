// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { alignSignatureDeadline } from "#functions/decisions/sign/align-signature-deadline.ts";
import { escalateSignature } from "#functions/decisions/sign/escalate-signature.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { escalateRevision } from "#functions/nomination-steps/escalate-revision.handler.ts";
import { escalateStage } from "#functions/nomination-steps/escalate-stage.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { sampleCriteria } from "#test/functions/nominations/scores/scale-fixture.ts";
import { aRoute } from "#test/support/a-nomination.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { answerStage } from "#test/support/answer-stage.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { freezeAsDesk, unfreezeAsDesk } from "#test/support/freezing.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const nominationId = anId("n", 1);
const decisionId = anId("d", 1);
const stage = { nominationId, current: 0, visit: 1, taskToken: "next" };
const revision = { ...stage, visit: 2 };

const countEvents = async (kind: string) => (await deps.kinds(1)).filter((one) => one === kind).length;
const timeOut = () => retryOnConflict(() => escalateStage(deps, stage));

function goTo(day: string) {
  deps.setNow(`${day}T03:00:00.000Z`);
}

async function sweep() {
  expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
}

/** Lets a step store its token and fail before its emails. */
async function cutOff(run: (failing: typeof deps) => Promise<unknown>) {
  const send = () => Promise.reject(new Error("Power cut"));
  await expect(run({ ...deps, mailer: { ...deps.mailer, send } })).rejects.toThrow("Power cut");
}

const listRecipients = (kind: string) => deps.mails.filter((mail) => mail.kind === kind).map(({ to }) => to.personId);

async function answerWithReturn() {
  await deps.nominate(1);
  await answerStage(deps, nominationId, { outcome: "returned", reasons: [{ reason: "Thiếu chữ ký" }] });
}

async function returnDossier() {
  await answerWithReturn();
  await awaitRevision(deps, { ...revision, taskToken: "first" });
}

async function draftDecision() {
  await deps.nominate(1, { route: aRoute(["decision"]) });
  await draftDecisionForGroup(deps, {
    id: decisionId,
    seasonId: "dot-xuat",
    award: "MERIT_CHAIR",
    actor: { kind: "system" },
  });
}

describe("a passed deadline", () => {
  it.each([
    ["the sweep alone", sweep],
    ["the sweep and then the workflow", () => sweep().then(timeOut)],
    ["the workflow and then the sweep", () => timeOut().then(sweep)],
    ["both at once", () => Promise.all([sweep(), timeOut()])],
  ])("is recorded once by %s, as is the lapse, after an early timeout", async (_, act) => {
    await deps.nominate(1, { route: aRoute(["appraisal"]) });
    await timeOut();

    goTo("2022-11-08");
    await act();
    expect(await countEvents("stage-escalated")).toBe(1);

    goTo("2023-10-02");
    await act();
    expect([await countEvents("stage-escalated"), await countEvents("lapsed")]).toEqual([1, 1]);
  });

  it("leaves the day that the workflow granted after an outage", async () => {
    await returnDossier();
    goTo("2022-12-05");
    await escalateRevision(deps, revision);

    goTo("2022-12-06");
    await sweep();
    expect(await countEvents("lapsed")).toBe(0);

    goTo("2022-12-07");
    await sweep();
    expect(await countEvents("lapsed")).toBe(1);
  });

  it.each([
    ["the cluster's leader", {}, "lm-gia-lai"],
    ["the desk, if no flag is left", { voteObstacle: "places" }, nationalAllianceId],
  ])("of a cluster's vote is recorded against %s", async (_, wait, organisation) => {
    const before = await deps.nominate(1, { route: aRoute(["council-vote"]) });
    const holder = { role: "cluster-voter", organisationId: "lm-gia-lai" } as const;
    const after = { ...before, route: aRoute(["cluster-vote"]), clusterId: "tay-nguyen", holder, wait };
    await deps.nominations.save({ before, after, events: [], stage: { ...(await deps.stage(1)), holder } });

    goTo("2022-11-08");
    await timeOut();
    const events = await deps.nominations.listEvents(nominationId);
    expect(events.find(({ kind }) => kind === "stage-escalated")?.facts).toMatchObject({ organisation });
  });

  it("is not recorded while the dossier waits behind another vote", async () => {
    const { seasonId } = await deps.nominate(1, { route: aRoute(["council-vote"]) });
    const closesAt = "2022-11-15T10:00:00.000Z";
    await deps.sessions.create(aSession({}, { seasonId, body: "council", clusterId: undefined, closesAt }), {
      openings: 0,
      nominations: [],
    });

    goTo("2022-11-08");
    await timeOut();
    await sweepDeadlines(deps);
    expect(await countEvents("stage-escalated")).toBe(0);
  });
});

describe("an early timeout", () => {
  it("only stores a stage's next token", async () => {
    await deps.nominate(1);
    const sentCount = deps.mails.length;

    goTo("2022-10-14");
    await timeOut();
    await openStage(deps, stage);
    expect(deps.mails.slice(sentCount)).toEqual([]);
    expect(await deps.stage(1)).toMatchObject({ taskToken: "next", escalations: 0 });
  });

  it.each([
    ["in time", "2022-10-20", () => Promise.resolve()],
    ["on hold", "2022-10-26", () => freezeAsDesk(deps, nominationId)],
  ])("asks no new officer to correct a dossier that is %s", async (_, day, prepare) => {
    await returnDossier();
    await prepare();
    const role = { role: "officer", organisationId: "htx-po-ko", personId: "chu-tich", from: "2020-01-01" };
    await deps.importRegistryFile(RegistryFile.parse({ roles: [role] }));
    const sentCount = deps.mails.length;

    goTo(day);
    await escalateRevision(deps, revision);
    await awaitRevision(deps, revision);
    expect(deps.mails.slice(sentCount)).toEqual([]);
  });
});

describe("a step that died before its email, in an outage that outlasted its timeout", () => {
  it.each([
    ["tells the unit what to correct", () => Promise.resolve(), ["hoa"]],
    ["asks for no correction during a hold", () => freezeAsDesk(deps, nominationId), []],
  ])("%s", async (_, prepare, expected) => {
    await answerWithReturn();
    await cutOff((failing) => awaitRevision(failing, revision));
    await prepare();

    goTo("2022-10-20");
    await escalateRevision(deps, revision);
    await awaitRevision(deps, revision);
    expect(listRecipients("returned")).toEqual(expected);
  });

  it("asks for the check of the scores", async () => {
    const before = await deps.nominate(1);
    const check = { allianceId: "lm-gia-lai", due: "2022-10-17T16:59:59.999Z" };
    const lines = [{ criterion: sampleCriteria[0]!, self: { points: 55, reached: "72", evidence: "Sổ" } }];
    const scoreSheet = { at: deps.clock.now(), lines, check };
    await deps.nominations.save({ before, after: { ...before, scoreSheet }, events: [] });
    await cutOff((failing) => openStage(failing, stage));

    goTo("2022-10-16");
    await timeOut();
    await openStage(deps, stage);
    expect(listRecipients("scores-asked")).toEqual(["binh"]);
  });

  it("leaves the request to sign to the sweep", async () => {
    await draftDecision();
    await cutOff((failing) => requestSignature(failing, { decisionId, taskToken: "first" }));

    goTo("2022-11-15");
    await escalateSignature(deps, { decisionId });
    await requestSignature(deps, { decisionId, taskToken: "next" });
    await sweep();
    expect(listRecipients("sign-asked")).toEqual(["chu-tich"]);
  });
});

describe("a signer whose deadline has moved", () => {
  const timeOutSignature = () => escalateSignature(deps, { decisionId });
  const freeze = () => freezeAsDesk(deps, nominationId);

  it.each([
    ["a timeout", timeOutSignature],
    ["a timeout of a blocked draft", () => freeze().then(timeOutSignature)],
    ["a restart", () => Promise.resolve()],
    ["a restart of a blocked draft", freeze],
  ])("keeps his only link after %s", async (_, interrupt) => {
    await draftDecision();
    await requestSignature(deps, { decisionId, taskToken: "first" });
    await freeze();
    goTo("2022-10-14");
    await unfreezeAsDesk(deps, nominationId);
    await alignSignatureDeadline(deps, decisionId);

    goTo("2022-10-25");
    await interrupt();
    await requestSignature(deps, { decisionId, taskToken: "next" });
    expect(deps.mailedTokens("sign")).toHaveLength(1);
    expect(await deps.decisions.find(decisionId)).toMatchObject({ taskToken: "next" });
  });
});
