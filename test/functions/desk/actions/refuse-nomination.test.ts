// @module-tag premerge

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { verifyLateAwardRefusals } from "#functions/audit/verify/verify-seats.ts";
import { startDecision } from "#functions/decisions/draft/start-decision.ts";
import { closeAsRefused } from "#functions/decisions/record/close-as-refused.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { resolveDuplicate } from "#functions/desk/actions/duplicate/resolve-duplicate.handler.ts";
import { freezeNomination } from "#functions/desk/actions/freeze/freeze-nomination.handler.ts";
import { refuseNomination } from "#functions/desk/actions/refuse/refuse-nomination.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { Forbidden, StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { withdrawProposal } from "#functions/registry/second-approval/withdraw-proposal.handler.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { findBlock } from "#schemas/rules/blocks.rules.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import { concernsFixture, id, person } from "#test/functions/nominations/concerns/concerns-fixture.ts";
import { seatChangeDriver } from "#test/functions/registry/seat-change-fixture.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff } from "#test/support/cut-off.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof concernsFixture>>;
let seats: ReturnType<typeof seatChangeDriver>;
let restore: () => void;
beforeAll(async () => {
  deps = await concernsFixture();
  seats = seatChangeDriver(deps);
  restore = deps.keep();
});
afterEach(() => {
  restore();
});
afterAll(() => deps.close());

const reason = "Chưa đủ năm năm công tác.";
const decisionId = anId("d", 1);
const routeOf = (...names: Nomination["route"][number]["name"][]) =>
  names.map((name) => ({ name, secondsToAnswer: 60 }));

const post = (personId: string, fields: Record<string, string>) =>
  aSignedInRequest(signedInAs(personId), { params: { id }, method: "POST", form: new URLSearchParams(fields) });
const refuse = async (personId = "desk") => parsePage(await refuseNomination(deps, post(personId, { reason })));
const taskKindsOf = async (personId: string) =>
  (await loadTasks(deps, signedInAs(personId))).rows.map(({ kind }) => kind);

async function expectObstacle(text: string) {
  const before = await deps.find();
  const page = await refuse();
  expect([page.status, page.text]).toEqual([409, expect.stringContaining(text)]);
  expect(page.html).toContain(reason);
  expect(await deps.find()).toEqual(before);
}

async function listToldOfEnding() {
  await closeNomination(deps, { nominationId: id, outcome: { outcome: "rejected", reason } });
  return deps.mails.filter(({ kind }) => kind === "rejected").map(({ to }) => to.personId);
}

async function listDifferences() {
  const record = { nomination: await deps.find(), events: await deps.nominations.listEvents(id) };
  const checks = await verifyLateAwardRefusals(deps, [{ ...record, dossiers: [], files: [], stages: [] }]);
  return checks.map(({ differences }) => differences);
}

async function proposeForDraft() {
  await deps.nominateAt("decision");
  await deps.change({ decisionId });
  await deps.askSigner();
  return refuse();
}

async function approveDraft() {
  await deps.nominateAt("decision");
  await deps.change({ decisionId });
  await deps.askSigner();
  const shown = /name="shown" value="([^"]+)"/u.exec(String((await deps.pages.signing()).body))![1]!;
  await signDecision(deps, linkRequestBuilder("sign")(deps.mailedTokens("sign").at(-1)!, { action: "sign", shown }));
}

it("puts a dossier on hold together with the proposal to refuse it, even if the request dies", async () => {
  await deps.nominateAt("decision");
  await cutOff(deps, "seatChanges.saveWithHold", (dying) => refuseNomination(dying, post("desk", { reason })));
  const { refusal } = await deps.find();
  expect(await deps.seatChanges.listPending()).toMatchObject([{ id: refusal!.proposalId }]);
});

describe("a dossier that no council judges", () => {
  it("is refused by the desk alone, once, and counts as no stage's answer", async () => {
    await deps.nominateAt("decision", { route: routeOf("appraisal", "decision") });
    expect([(await refuse()).status, (await refuse()).status]).toEqual([303, 303]);
    expect(await deps.find()).toMatchObject({ state: "closed", ending: "rejected", endingReason: reason });
    expect([await deps.reportSums.listStageSums(""), await deps.nominations.countOpen()]).toEqual([[], []]);
    expect(await deps.reportSums.listNominationSums("nam-2022")).toMatchObject([{ ended: 1, chosen: 0 }]);
  });

  it("is not refused here while its reviewer can judge it", async () => {
    await deps.nominateAt("appraisal");
    await expectObstacle("thuộc về bước đó");
  });

  it("is refused before its cluster's vote only if no flag is left", async () => {
    await deps.nominateAt("appraisal");
    const holder = { role: "cluster-voter", organisationId: "lm-lam-dong" } as const;
    await deps.change({ route: routeOf("cluster-vote", "appraisal"), current: 0, holder });
    await expectObstacle("thuộc về bước đó");
    await deps.change({ wait: { voteObstacle: "places" } });
    await refuse();
    expect((await deps.find()).ending).toBe("rejected");
  });

  it("stays on hold when a violation is found, and can then be refused", async () => {
    await deps.nominateAt("appraisal");
    const { nomination } = await freezeAsDesk(deps, id);
    const fields = {
      act: "lift",
      outcome: "violation",
      note: "Thanh tra kết luận.",
      shown: `${nomination.eventCount}`,
    };
    const replies = [
      await freezeNomination(deps, post("desk", fields)),
      await freezeNomination(deps, post("desk", fields)),
    ];
    expect(replies.map(({ headers }) => headers?.["location"])).toEqual(
      Array(2).fill(`/desk/nominations/${id}/refuse`),
    );
    expect(await deps.find()).toMatchObject({ frozen: nomination.frozen, eventCount: nomination.eventCount + 1 });
    await refuse();
    expect((await deps.find()).ending).toBe("rejected");
  });

  it("leads the desk from a violation to the refusal", async () => {
    await deps.nominateAt("appraisal");
    const { nomination } = await freezeAsDesk(deps, id);
    const fields = { act: "lift", outcome: "violation", note: "Đã kết luận.", shown: `${nomination.eventCount}` };
    await freezeNomination(deps, post("desk", fields));
    const { rows } = await loadTasks(deps, signedInAs("desk"));
    expect(rows.filter(({ subject }) => subject.id === id)).toMatchObject([
      { kind: "violation", href: `/desk/nominations/${id}/refuse` },
    ]);
  });

  it("is refused by the desk alone at its appraisal, although its cluster chose it", async () => {
    await deps.nominateAt("appraisal", { route: routeOf("cluster-vote", "appraisal", "council-vote") });
    await freezeAsDesk(deps, id);
    await refuse();
    expect((await deps.find()).ending).toBe("rejected");
  });

  it("is not refused by the clerk who wrote it", async () => {
    await deps.nominateAt("decision", { route: routeOf("appraisal", "decision") });
    const before = await deps.find();
    const actor = actorFromSeat(signedInAs("desk").seats[0]!);
    const events = [{ kind: "drafted", at: deps.clock.now(), actor, facts: {} } as const];
    await deps.nominations.save({ before, after: { ...before, participants: [{ personId: "desk" }] }, events });
    await expectObstacle("Xin nhờ đồng nghiệp");
  });

  it("is refused by its province's reviewer only in the province's own season", async () => {
    await deps.nominateAt("appraisal");
    await freezeAsDesk(deps, id);
    const [reviewer] = await deps.registry.listSeatHolders(
      { role: "reviewer", organisationId: "lm-kon-tum" },
      "2022-10-10",
    );
    await expect(refuse(reviewer!.person.id)).rejects.toThrow(Forbidden);
    expect((await deps.find()).state).toBe("in-stage");
    await deps.change({ award: "FLAG_PROVINCE" });
    await refuse(reviewer!.person.id);
    expect((await deps.find()).ending).toBe("rejected");
  });
});

describe("the council's choice", () => {
  it("is only held by the desk's proposal, which asks the chairman once", async () => {
    expect([(await proposeForDraft()).status, (await refuse()).status]).toEqual([303, 303]);
    expect([findBlock(await deps.find()), seats.approversAsked()]).toEqual(["hold", ["chu-tich"]]);
    expect(await taskKindsOf("chu-tich")).toEqual(["refusal"]);
    expect(parsePage(await deps.pages.signing()).text).toMatch(/Chưa ký được.*đề nghị không khen thưởng.*Lê An/su);
    expect(parsePage(await seats.openProposal("chu-tich")).text).toMatch(/Lê An.*Chưa đủ năm năm/su);
  });

  it("is not refused by a second clerk's form", async () => {
    await proposeForDraft();
    expect([(await refuse("admin")).status, (await deps.find()).state]).toEqual([409, "in-stage"]);
  });

  it("is refused once the chairman agrees, and the emptied draft is cancelled", async () => {
    await proposeForDraft();
    await seats.answer("chu-tich", "agreed");
    expect(await deps.find()).toMatchObject({ ending: "rejected", endingReason: reason });
    expect((await deps.decisions.find(decisionId))?.state).toBe("cancelled");
    expect(await listDifferences()).toEqual([[]]);
    expect(JSON.stringify(await deps.seatChanges.listEvents())).not.toMatch(/Lê An|năm năm/u);
  });

  it("is reported as refused to the unit, its province, the council and the desk", async () => {
    await proposeForDraft();
    await seats.answer("chu-tich", "agreed");
    const [reviewer] = await deps.registry.listSeatHolders(
      { role: "reviewer", organisationId: "lm-kon-tum" },
      "2022-10-10",
    );
    expect(await listToldOfEnding()).toEqual(
      expect.arrayContaining(["hoa", reviewer!.person.id, "council-1", "council-5", "desk"]),
    );
  });

  it("is closed by the sweep if the approval was stored but not carried out", async () => {
    await proposeForDraft();
    const proposal = (await deps.seatChanges.listPending())[0]!;
    const at = deps.clock.now();
    const answer = { given: "agreed", by: { personId: "chu-tich", name: "Ký" }, at } as const;
    await deps.seatChanges.save(
      { ...proposal, answer },
      { kind: "refusal-approved", at, actor: { kind: "system" }, facts: {} },
    );
    expect([(await sweepDeadlines(deps)).failed, (await deps.find()).ending]).toEqual([0, "rejected"]);
  });

  it.each<[string, () => Promise<unknown>]>([
    ["declined", () => seats.answer("chu-tich", "refused")],
    [
      "withdrawn",
      async () => {
        const params = { proposal: (await deps.find()).refusal!.proposalId };
        await withdrawProposal(deps, aSignedInRequest(signedInAs("desk"), { method: "POST", params }));
      },
    ],
  ])("can be signed again once the proposal is %s, whatever is answered later", async (_, end) => {
    await proposeForDraft();
    await end();
    await seats.answer("chu-tich", "agreed");
    expect([(await deps.find()).state, findBlock(await deps.find())]).toEqual(["in-stage", undefined]);
    expect(await taskKindsOf("chu-tich")).toEqual(["sign"]);
    expect(deps.mails.filter(({ kind }) => kind === "unfrozen").map(({ to }) => to.personId)).toEqual(["hoa"]);
  });

  it("gives the whole decision more time once a late refusal is declined", async () => {
    await proposeForDraft();
    deps.setNow("2022-11-21T03:00:00.000Z");
    await seats.answer("chu-tich", "refused");
    const { due = "" } = await deps.find();
    expect(due > deps.clock.now()).toBe(true);
    expect(signatureDue((await deps.decisions.find(decisionId))!)).toBe(due);
  });

  it("tells the signer a refused name from a withdrawn one", async () => {
    const others = [2, 3].map((number) => ({
      nominationId: anId("n", number),
      nominee: { ...person, name: `Lê Số ${number}` },
    }));
    const awardees = [{ nominationId: id, nominee: person }, ...others].map((one) => ({
      ...one,
      province: "Kon Tum",
      organisationName: "HTX Pô Kô",
    }));
    for (const { nominationId, nominee } of awardees)
      await deps.nominateAt("decision", { id: nominationId, nominee, decisionId });
    await startDecision(deps, { id: decisionId, seasonId: "nam-2022", award: "MERIT_CHAIR", awardees });
    await requestSignature(deps, { decisionId, taskToken: "signature" });
    await withdrawDossier(deps, anId("n", 2), signedInAs("hoa").seats[0]!);
    await refuse();
    await seats.answer("chu-tich", "agreed");
    expect(parsePage(await deps.pages.signing()).text).toMatch(
      /đã được rút[^:]*: Lê Số 2 [^;.]*\. [^:]*không khen thưởng[^:]*: Lê An/su,
    );
  });

  it("is not closed for one person by any caller", async () => {
    await deps.nominateAt("decision");
    const [desk] = signedInAs("desk").seats;
    await expect(closeAsRefused(deps, await deps.find(), actorFromSeat(desk!), reason)).rejects.toThrow(Forbidden);
    await expect(withdrawDossier(deps, id, desk!, reason)).rejects.toThrow(Forbidden);
    expect((await deps.find()).state).toBe("in-stage");
  });

  it("takes a second person to be closed as a certain duplicate", async () => {
    await deps.nominateAt("decision", {
      award: "MEDAL_COOP",
      nominee: { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" },
    });
    await deps.registry.recordAwards([
      { organisationId: "htx-po-ko", award: "MEDAL_COOP", nominee: "HTX Pô Kô", year: 2016 },
    ]);
    await resolveDuplicate(deps, post("desk", { act: "close", rival: "award-2016", reason }));
    expect([(await deps.find()).state, seats.approversAsked()]).toEqual(["in-stage", ["chu-tich"]]);
  });

  it("can be proposed again with the same reason", async () => {
    await proposeForDraft();
    await seats.answer("chu-tich", "refused");
    await refuse();
    await seats.answer("chu-tich", "agreed");
    expect((await deps.find()).ending).toBe("rejected");
  });

  it("asks nobody any more once its unit withdraws it", async () => {
    await proposeForDraft();
    await withdrawDossier(deps, id, signedInAs("hoa").seats[0]!);
    await seats.answer("chu-tich", "agreed");
    expect([await taskKindsOf("chu-tich"), (await deps.find()).ending]).toEqual([[], "withdrawn"]);
  });

  it("goes to the council's chair if the chairman is the nominee", async () => {
    await deps.nominateAt("decision", {
      nominee: { ...person, name: "Nguyễn Văn Ký", organisationId: nationalAllianceId },
    });
    await refuse();
    expect(seats.approversAsked()).toEqual(["council-1"]);
  });

  it("stays if the clerk controls the accounts of both who could agree", async () => {
    const heads = await deps.registry.findPeople(["chu-tich", "council-1"]);
    const people = heads.map((head) => ({ ...head, name: signedInAs("desk").person.name }));
    await deps.importRegistryFile(RegistryFile.parse({ people }));
    await deps.nominateAt("decision");
    await expectObstacle("không độc lập");
  });

  it("can only be held while its vote is open", async () => {
    await deps.nominateAt("council-vote");
    await deps.openVote();
    await expectObstacle("chỉ tạm dừng được");
  });

  it("stays once its decision is approved", async () => {
    await approveDraft();
    await expectObstacle("Phải hủy quyết định đó trước");
  });

  it("stays if its decision is approved after the caller has checked it", async () => {
    await approveDraft();
    const actor = actorFromSeat(signedInAs("desk").seats[0]!);
    const closing = async () => closeAsRefused(deps, await deps.find(), actor, reason, "second-person");
    await expect(withoutWrites(deps, closing)).rejects.toThrow(
      new StaleWrite(`The decision of nomination ${id} was approved`),
    );
  });

  it("is not refused by the review of its dispatch", async () => {
    await deps.nominateAt("appraisal");
    const stage = (await deps.nominations.findStage(id, 1))!;
    const before = await deps.find();
    const after = { ...before, route: routeOf("council-vote", "dispatch"), current: 1 };
    await deps.nominations.save({ before, after, events: [], stage: { ...stage, stage: "dispatch" } });
    const { status } = await deps.pages.review({ answer: "reject", reason });
    expect([status, (await deps.nominations.findStage(id, 1))?.answer]).toEqual([422, undefined]);
  });

  it("takes a second person to be closed as a possible namesake", async () => {
    const rival = anId("n", 2);
    await deps.nominateAt("appraisal", { id: rival, nominee: { ...person, position: "Thủ quỹ" } });
    await refreshConcerns(deps, await deps.nominations.findMany([rival]));
    await deps.nominateAt("decision");
    await resolveDuplicate(deps, post("desk", { act: "close", rival, reason }));
    expect([(await deps.find()).state, seats.approversAsked()]).toEqual(["in-stage", ["chu-tich"]]);
    await seats.answer("chu-tich", "agreed");
    expect((await deps.find()).endingReason).toBe(`Hồ sơ trùng. ${reason}`);
  });

  it("takes a second person to be closed for a medal on record, which matches only by name", async () => {
    await deps.nominateAt("decision", { award: "MEDAL_COOP" });
    const { organisationId, name } = person;
    await deps.registry.recordAwards([{ organisationId, award: "MEDAL_COOP", nominee: name, year: 2016 }]);
    await refreshConcerns(deps, [await deps.find()]);
    await resolveDuplicate(deps, post("desk", { act: "close", rival: "award-2016", reason }));
    expect([(await deps.find()).state, seats.approversAsked()]).toEqual(["in-stage", ["chu-tich"]]);
    await seats.answer("chu-tich", "agreed");
    expect((await deps.find()).endingReason).toBe(`Hồ sơ trùng. ${reason}`);
  });

  it("fails verification if it was refused without an approval in the log", async () => {
    await proposeForDraft();
    await closeAsRefused(deps, await deps.find(), { kind: "system" }, reason);
    expect(await listDifferences()).toEqual([[expect.stringContaining("no second person")]]);
  });
});
