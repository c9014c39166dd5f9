// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { recountSession } from "#functions/audit/verify/verify-nominations.ts";
import { recordWithdrawals } from "#functions/votes/results/record-withdrawals.ts";
import { finalResults } from "#functions/votes/results/results.rules.ts";
import { decideTie } from "#functions/votes/tie/decide-tie.handler.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { createOpinionFixture } from "./opinion/opinion-fixture.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

const id = (number: number) => anId("n", number);
const sessionId = anId("s", 1);
const provinces = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeEach(async () => {
  deps = await voteFixture({ flagsPerCluster: 3 });
});
afterEach(() => deps.close());

/** Every nominee is of Kon Tum, so the other four members vote on all of them. */
const voters = provinces.slice(1).map((province) => `an-${province}`);
const openWith = async (numbers: number[], provinceOf = (_number: number) => "kon-tum") => {
  for (const number of numbers) {
    const province = provinceOf(number);
    const organisationId = `htx-${province}`;
    const nominee = { kind: "collective", name: `HTX số ${number}`, organisationId } as const;
    await deps.nominate(number, province, { nominee, appraisedScore: number <= 2 ? 90 : 80 });
  }
  expect(await deps.open(1)).toMatchObject({ outcome: "opened" });
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
};
const withdraw = (number: number) =>
  withdrawDossier(deps, id(number), {
    role: "officer",
    organisationId: "htx-kon-tum",
    personId: "officer",
    from: "2020-01-01",
  });
const disagreeTo = (...numbers: number[]) =>
  Object.fromEntries(numbers.map((number) => [`choice-${id(number)}`, "disagree"]));
const outcomes = async () => finalResults(await deps.loadSession(1)).map(({ outcome, why }) => `${outcome} ${why}`);
/** Leaves out the check of the checkpoints, which this fixture does not write. */
const recount = async () =>
  (await recountSession(deps, sessionId, [])).checks.slice(0, -1).flatMap(({ differences }) => differences);
const notices = () => deps.mails.filter(({ kind }) => kind === "ballot-changed");

describe("a nominee that withdraws during a vote", () => {
  it("is marked, needs no answer and takes none of the three places", async () => {
    await openWith([1, 2, 3, 4]);
    await withdraw(1);

    const ballot = await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-gia-lai")));
    expect(JSON.stringify(ballot)).toContain("Đã rút hồ sơ");
    expect(JSON.stringify(ballot)).not.toContain(`choice-${id(1)}`);
    for (const [index, voter] of voters.entries()) {
      // The first form was opened before the withdrawal.
      const answers = index === 0 ? agreeTo(1, 2, 3, 4) : agreeTo(2, 3, 4);
      expect((await deps.cast(voter, answers)).status).toBe(303);
    }
    await deps.steps.tally({ sessionId, round: 1 });

    expect(await outcomes()).toEqual(["not-chosen withdrawn", ...Array<string>(3).fill("chosen passed")]);
    expect((await deps.loadSession(1)).results[0]?.candidates[0]?.agree).toBe(0);
  });

  it("leaves cast ballots valid and secret, and every member gets the same notice once", async () => {
    await openWith([1, 2]);
    for (const voter of voters.slice(0, 3)) await deps.cast(voter, { ...disagreeTo(1), ...agreeTo(2) });
    await withdraw(1);
    await recordWithdrawals(deps, await deps.loadSession(1));

    expect(
      notices()
        .map(({ to }) => to.personId)
        .toSorted(),
    ).toEqual(voters.toSorted());
    const texts = notices().map(({ text, to }) => text.replace(to.name, ""));
    expect(new Set(texts).size).toBe(1);
    expect(texts[0]).toContain("HTX số 1");
    await deps.cast(voters[3] ?? "", agreeTo(2));
    await deps.steps.tally({ sessionId, round: 1 });
    expect(finalResults(await deps.loadSession(1))).toMatchObject([
      { why: "withdrawn", withheld: true, disagree: 0, absent: 0 },
      { outcome: "chosen", agree: 4 },
    ]);
  });

  it("lets a member who has no nominee left count towards the quorum", async () => {
    await openWith([1, 2], (number) => provinces[number - 1] ?? "");
    await withdraw(1);
    expect((await deps.cast("an-gia-lai", {})).status).toBe(303);
    for (const voter of ["an-kon-tum", ...voters.slice(1)]) await deps.cast(voter, agreeTo(2));
    await deps.steps.tally({ sessionId, round: 1 });
    expect((await deps.loadSession(1)).results).toMatchObject([{ present: 5, quorate: true }]);
  });

  it("does not void written opinions that were read before, across or after the withdrawal", async () => {
    await openWith([1, 2]);
    const opinions = createOpinionFixture(deps);
    await opinions.enterAndConfirm("an-gia-lai", agreeTo(1, 2));
    await opinions.uploadScan("an-dak-lak", "y-kien.pdf");
    await opinions.submitReading("an-lam-dong", "an-dak-lak", agreeTo(1, 2));
    await withdraw(1);
    expect((await opinions.submitReading("desk", "an-dak-lak", agreeTo(2))).status).toBe(303);
    expect(await opinions.enterAndConfirm("an-dak-nong", agreeTo(2))).toEqual([303, 303]);
    deps.setNow("2022-10-16T10:00:01.000Z");
    await deps.steps.tally({ sessionId, round: 1 });
    const [result] = (await deps.loadSession(1)).results;
    expect(result?.opinions?.map(({ end }) => end)).toEqual(["counted", "counted", "counted"]);
  });

  it("leaves a written opinion readable and counted, even if its member has nobody left to vote on", async () => {
    await openWith([1, 2], (number) => (number === 1 ? "kon-tum" : "gia-lai"));
    await withdraw(1);
    const opinions = createOpinionFixture(deps);
    expect(await opinions.enterAndConfirm("an-gia-lai", {})).toEqual([303, 303]);
    expect((await opinions.memberPage("an-gia-lai")).status).toBe(200);
    deps.setNow("2022-10-16T10:00:01.000Z");
    await deps.steps.tally({ sessionId, round: 1 });
    expect((await deps.loadSession(1)).results[0]?.opinions?.map(({ end }) => end)).toEqual(["counted"]);
  });

  it("frees the place that it won in the first round for the second", async () => {
    await openWith([1, 2, 3, 4]);
    for (const [index, voter] of voters.entries()) {
      await deps.cast(voter, { ...agreeTo(1, 2, 3, 4), ...disagreeTo(index + 1) });
    }
    expect(await deps.steps.tally({ sessionId, round: 1 })).toMatchObject({ round: 2 });
    await deps.steps.invite({ sessionId, round: 2, taskToken: "two" });
    await withdraw(1);
    for (const voter of voters) expect((await deps.cast(voter, agreeTo(3, 4))).status).toBe(303);
    await deps.steps.tally({ sessionId, round: 2 });
    expect(await outcomes()).toEqual(["not-chosen withdrawn", ...Array<string>(3).fill("chosen passed")]);
    expect(await recount()).toEqual([]);
  });

  it("is recorded as withdrawn, not as turned down, if it leaves the chair's tie", async () => {
    await openWith([1, 2, 3, 4]);
    for (const [index, voter] of voters.entries())
      await deps.cast(voter, { ...agreeTo(1, 2, 3, 4), ...disagreeTo(index + 1) });
    await deps.steps.tally({ sessionId, round: 1 });
    await deps.steps.invite({ sessionId, round: 2, taskToken: "two" });
    // Four voters with one choice each cannot tie above the threshold, so the result is stored.
    const counted = await deps.loadSession(1);
    const [first] = counted.results;
    const candidates = first!.candidates.slice(2).map((item) => ({ ...item, outcome: "not-chosen" as const }));
    const results = [first!, { ...first!, round: 2, candidates }];
    await deps.sessions.save({ ...counted, results, state: "tied" });
    await deps.steps.askChair({ sessionId, taskToken: "chair" });
    await withdraw(3);
    const fields = { chosen: id(4), reason: "Còn một đối tượng" };
    expect((await decideTie(deps, aBallotRequest(deps.chairToken(), fields))).status).toBe(303);
    expect((await outcomes()).slice(2)).toEqual(["not-chosen withdrawn", "chosen chair-decided"]);
  });
});
