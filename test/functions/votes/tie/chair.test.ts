// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { finalResults } from "#functions/votes/results/results.rules.ts";
import { remainingFlagPlaces } from "#functions/votes/session/places.rules.ts";
import { decideTie } from "#functions/votes/tie/decide-tie.handler.ts";
import { loadTieOffice } from "#functions/votes/tie/tie-breaker.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { loseRace } from "#test/support/refusals.ts";
import { startSessionWorkflow } from "../session-machine.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";

const id = (number: number) => anId("n", number);
const provinces = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
let deps: Awaited<ReturnType<typeof voteFixture>>;
let run: Awaited<ReturnType<typeof startSessionWorkflow>>;

/** Five nominees for four places, each with every eligible vote in both rounds. */
beforeEach(async () => {
  deps = await voteFixture({ flagsPerCluster: 4 });
  for (const [index, province] of provinces.entries()) await deps.nominate(index + 1, province);
  await deps.open(1);
  run = await startSessionWorkflow(deps, 1);
  for (let round = 1; round <= 2; round += 1) {
    for (const [index, province] of provinces.entries()) {
      const others = [1, 2, 3, 4, 5].filter((number) => number !== index + 1);
      await deps.cast(`an-${province}`, agreeTo(...others));
    }
    await run.resume();
  }
});
afterEach(async () => {
  await run.close();
  await deps.close();
});

const chairPage = (token: string, fields?: [string, string][]) => decideTie(deps, aBallotRequest(token, fields));
const choiceFields = (numbers: number[], reason: string): [string, string][] => [
  ...numbers.map((number): [string, string] => ["chosen", id(number)]),
  ["reason", reason],
];
const chairRequests = () => deps.mails.filter(({ kind }) => kind === "chair-asked");

describe("a tie after two rounds", () => {
  it("is settled once by a chair with no conflict of interest, with the reason recorded for each nominee", async () => {
    expect(run.state()).toBe("Ask chair");
    // The leader, from Lâm Đồng, shares a province with a tied nominee, and the cluster has no
    // deputy leader.
    expect(chairRequests().map(({ to }) => to.personId)).toEqual(["council-1"]);
    const token = deps.chairToken();
    const page = String((await chairPage(token)).body);
    expect(page).toContain("Chọn đúng 4 đối tượng");
    expect(page).toContain("4/4");

    const reason = "Phong trào bền hơn";
    for (const fields of [
      choiceFields([1, 2, 3], reason),
      choiceFields([1, 2, 3, 4, 5], reason),
      choiceFields([1, 2, 3, 9], reason),
      choiceFields([1, 2, 3, 4], " "),
    ]) {
      const refused = await chairPage(token, fields);
      expect(refused.status).toBe(422);
    }
    const redisplayed = String((await chairPage(token, choiceFields([1, 2, 3], reason))).body);
    expect(redisplayed).toContain(reason);
    expect(redisplayed).toContain(`value="${id(3)}" checked`);
    expect((await deps.loadSession(1)).chairDecision).toBeUndefined();

    expect((await chairPage(token, choiceFields([1, 2, 3, 4], reason))).status).toBe(303);
    const again = await chairPage(token, choiceFields([2, 3, 4, 5], "Nghĩ lại"));
    expect([again.status, again.body]).toEqual([409, expect.stringContaining("Nghĩ lại")]);
    expect(String((await chairPage(token)).body)).toContain(reason);
    await run.resume();
    expect(run.ending()?.status).toBe("SUCCEEDED");
    expect(await deps.loadSession(1)).toMatchObject({
      state: "announced",
      chairDecision: { by: "council-1", name: "Ủy viên 1", reason },
    });
    const chairEvents = async (number: number) =>
      (await deps.nominations.listEvents(id(number))).map(({ kind, facts }) => [kind, facts.chair, facts.chairReason]);
    expect(await chairEvents(4)).toEqual([["voted", "Ủy viên 1", reason]]);
    expect(await chairEvents(5)).toEqual([["not-chosen", "Ủy viên 1", reason]]);
    expect((await chairPage(token)).status).toBe(200);
  });

  it("names the office that decided in place of a recused chair", async () => {
    await chairPage(deps.chairToken(), choiceFields([1, 2, 3, 4], "Phong trào bền"));
    await run.resume();

    const [lost] = await deps.nominations.listEvents(id(5));
    const mail = deps.mails.find(({ kind }) => kind === "result-told");
    for (const text of [lost!.facts.reason, mail!.text.replaceAll(/\s+/gu, " ")]) {
      expect(text).toContain("Chủ tịch Hội đồng Thi đua - Khen thưởng quyết định chọn đối tượng khác.");
      expect(text).not.toMatch(/chủ tọa/iu);
    }
  });

  it("tells a cluster's leader from its deputy", async () => {
    const session = await deps.loadSession(1);
    const officeOf = (organisationId: string) =>
      loadTieOffice(deps, session, { role: "cluster-voter", organisationId });
    expect([await officeOf("lm-lam-dong"), await officeOf("lm-gia-lai")]).toEqual(["cluster-leader", "cluster-deputy"]);
  });

  it.each([
    { chosen: [1, 2, 3, 5], freeFlags: 1 },
    { chosen: [1, 2, 3, 4], freeFlags: 0 },
  ])("offers a nominee on hold, and leaves $freeFlags flags after choosing $chosen", async ({ chosen, freeFlags }) => {
    await freezeAsDesk(deps, id(5));
    const token = deps.chairToken();
    expect((await chairPage(token)).body).toMatch(/Đang tạm dừng xét: HTX lam-dong.*một phiên bỏ phiếu khác/su);
    expect((await chairPage(token, choiceFields(chosen, "Phong trào bền"))).status).toBe(303);
    await run.resume();

    const session = await deps.loadSession(1);
    expect(finalResults(session).at(-1)).toMatchObject({ nominationId: id(5), outcome: "waiting", why: "frozen" });
    expect(await deps.nominations.find(id(5))).toMatchObject({ state: "in-stage", visit: 1 });
    const quota = { seasonPlaces: 4, byKind: undefined, allianceIds: [], earlier: [session] };
    expect(remainingFlagPlaces(quota).flagPlaces).toBe(freeFlags);
    expect(String((await chairPage(token)).body).includes("Còn tạm dừng khi công bố")).toBe(freeFlags > 0);
  });

  it("passes from a silent council chair to the chairman, and the nominators are told", async () => {
    const officer = {
      role: "officer",
      organisationId: "htx-kon-tum",
      personId: "hoa",
      from: "2022-01-01",
    };
    await deps.importRegistryFile(RegistryFile.parse({ roles: [officer] }));
    for (const day of [13, 16, 19]) await run.advanceTo(`2022-10-${day}T01:00:00.000Z`);
    const recipients = chairRequests().map(({ to }) => to.personId);
    expect(recipients).toEqual(["council-1", "council-1", "council-1", "chu-tich"]);
    const held = await deps.mailRecords.listHeldForDailyDigest("hoa");
    const told = [...held, ...deps.mails].filter(({ subject }) => subject.startsWith("Hồ sơ chậm"));
    expect(told).toHaveLength(1);
    await chairPage(deps.chairToken(), choiceFields([1, 2, 3, 4], "Thay chủ tọa"));
    expect((await deps.loadSession(1)).chairDecision).toMatchObject({ by: "chu-tich", office: "chairman" });
  });

  it("is put to each chair three times, after which the nominees keep waiting", async () => {
    const first = deps.chairToken();
    await run.advanceTo("2022-10-13T01:00:00.000Z");
    expect((await chairPage(first)).status).toBe(410);
    for (const day of [16, 19]) await run.advanceTo(`2022-10-${day}T01:00:00.000Z`);
    // The second chair's deadline moves from a Sunday to Monday at 17:00.
    for (const day of [23, 26]) await run.advanceTo(`2022-10-${day}T10:00:00.000Z`);
    expect(chairRequests()).toHaveLength(6);
    expect(chairRequests().at(-1)?.subject).toMatch(/^Nhắc: cần ông\/bà quyết định/);
    const last = deps.chairToken();
    // The chair's last chance does not end on a Saturday.
    await run.advanceTo("2022-10-29T10:00:00.000Z");
    expect((await deps.loadSession(1)).state).toBe("tied");
    await run.advanceTo("2022-10-31T10:00:00.000Z");
    await run.resume();
    expect(run.ending()?.status).toBe("SUCCEEDED");
    expect((await deps.loadSession(1)).state).toBe("announced");
    expect(deps.mails.findLast(({ kind }) => kind === "session-announced")?.summary).toContain(
      "Cờ thi đua: chưa có kết quả.",
    );
    const late = await chairPage(last, choiceFields([1, 2, 3, 4], "Muộn"));
    expect([late.status, (await deps.loadSession(1)).chairDecision]).toEqual([409, undefined]);
    expect(deps.resumed.filter(({ token }) => token.startsWith("token of"))).toEqual([]);
    expect(await deps.open(2, { date: "2022-11-03" })).toMatchObject({ outcome: "opened" });
  });

  it("keeps its deadline through the reminders, and then passes to the next chair", async () => {
    const vice = { id: "pho-hoi-dong", name: "Phó Hội Đồng", email: "pho@hoi-dong.example" };
    const seat = { role: "council-chair", organisationId: nationalAllianceId, from: "2022-10-18" };
    await deps.importRegistryFile(RegistryFile.parse({ people: [vice], roles: [{ ...seat, personId: vice.id }] }));
    for (const day of [13, 16, 19]) await run.advanceTo(`2022-10-${day}T01:00:00.000Z`);
    const deadlines = chairRequests().map(({ subject }) => /\d+\/10/u.exec(subject)?.[0]);
    expect(deadlines).toEqual(["14/10", "14/10", "14/10", "24/10"]);
    expect(chairRequests().at(-1)?.to.personId).toBe(vice.id);
    const fields = choiceFields([1, 2, 3, 4], "Thay chủ tọa");
    expect((await chairPage(deps.chairToken(), fields)).status).toBe(303);
  });

  it("stays open while every email to the chair bounces", async () => {
    for (const day of [13, 16, 19]) {
      for (const { id: mailId } of chairRequests()) await deps.mailRecords.markBounced(mailId);
      await run.advanceTo(`2022-10-${day}T01:00:00.000Z`);
    }
    expect((await deps.loadSession(1)).state).toBe("tied");
    expect((await chairPage(deps.chairToken(), choiceFields([1, 2, 3, 4], "Phong trào bền"))).status).toBe(303);
  });
});

it("keeps the first of two decisions that the chair sends at the same moment", async () => {
  const decide = (numbers: number[], reason: string) => () =>
    chairPage(deps.chairToken(), choiceFields(numbers, reason));
  const { status, body } = await loseRace(
    deps,
    [deps.sessions, "save"],
    decide([1, 2, 3, 4], "Phong trào bền"),
    decide([2, 3, 4, 5], "Nghĩ lại"),
  );
  expect([status, body]).toEqual([409, expect.stringContaining("Nghĩ lại")]);
  expect((await deps.loadSession(1)).chairDecision?.reason).toBe("Phong trào bền");
});
