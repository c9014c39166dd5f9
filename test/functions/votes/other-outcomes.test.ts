// @module-tag premerge

import { afterEach, describe, expect, it } from "vitest";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

const id = (number: number) => anId("n", number);
let deps: Awaited<ReturnType<typeof voteFixture>>;

afterEach(() => deps.close());

describe("other vote outcomes", () => {
  const runVote = async (number: number, ballots: Record<string, Record<string, string>>) => {
    expect(await deps.open(number)).toMatchObject({ outcome: "opened" });
    const sessionId = anId("s", number);
    await deps.steps.invite({ sessionId, round: 1, taskToken: `round 1 of ${number}` });
    for (const [voter, answers] of Object.entries(ballots)) {
      expect((await deps.cast(voter, answers)).status).toBe(303);
    }
    return deps.steps.tally({ sessionId, round: 1 });
  };

  it("leaves all nominees waiting for a later session without a quorum", async () => {
    deps = await voteFixture();
    await deps.nominate(1, "kon-tum");
    const counted = await runVote(1, { "an-gia-lai": agreeTo(1), "an-dak-lak": agreeTo(1) });
    expect(counted).toEqual({ outcome: "final" });
    expect(await deps.steps.announce({ sessionId: anId("s", 1) })).toEqual({ chosen: 0 });
    expect((await deps.loadSession(1)).results[0]).toMatchObject({
      mayVote: 4,
      quorum: 3,
      quorate: false,
      candidates: [{ outcome: "waiting", why: "no-quorum" }],
    });
    expect(deps.resumed).toEqual([]);
    await deps.steps.announce({ sessionId: anId("s", 1) });
    const undecidedEvents = (await deps.nominations.listEvents(id(1))).filter(({ kind }) => kind === "undecided");
    expect(undecidedEvents.map(({ facts }) => facts)).toMatchObject([{ why: "no-quorum" }]);
    expect(await deps.open(2)).toMatchObject({ outcome: "opened" });
  });

  it("returns a nominee with anonymous reasons when a third ask for a supplement", async () => {
    deps = await voteFixture();
    await deps.nominate(1, "kon-tum");
    const returnWith = (reason: string) => ({
      [`choice-${id(1)}`]: "return",
      [`reason-${id(1)}`]: reason,
    });
    await runVote(1, {
      "an-gia-lai": returnWith("Thiếu xác nhận thuế"),
      "an-dak-lak": returnWith("Báo cáo sơ sài"),
      "an-dak-nong": agreeTo(1),
    });
    await deps.steps.announce({ sessionId: anId("s", 1) });
    const nomination = await deps.nominations.find(id(1));
    expect(nomination?.returnReasons.map(({ reason }) => reason).sort()).toEqual([
      "Báo cáo sơ sài",
      "Thiếu xác nhận thuế",
    ]);
  });

  it("holds a second round under a new key after a tie, and refers a repeated tie to the chair", async () => {
    deps = await voteFixture({ flagsPerCluster: 4 });
    const provinces = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
    for (const [index, province] of provinces.entries()) await deps.nominate(index + 1, province);
    const othersOf = (own: number) => agreeTo(...[1, 2, 3, 4, 5].filter((item) => item !== own));
    const ballots = Object.fromEntries(provinces.map((province, index) => [`an-${province}`, othersOf(index + 1)]));
    const firstLink = () => deps.ballotToken("an-kon-tum");
    const again = await runVote(1, ballots);
    // As long as the first round would end on a Sunday, so it closes on Monday at 17:00.
    expect(again).toEqual({ outcome: "second-round", round: 2, secondsToAnswer: 637_200 });
    const oldLink = firstLink();

    const sessionId = anId("s", 1);
    await deps.steps.invite({ sessionId, round: 2, taskToken: "round 2" });
    expect((await deps.ballotRoute(aBallotRequest(oldLink))).status).toBe(410);
    expect(new Set((await deps.loadSession(1)).keys.map(({ publicKey }) => publicKey)).size).toBe(2);
    for (const [voter, answers] of Object.entries(ballots)) {
      expect((await deps.cast(voter, answers)).status).toBe(303);
    }
    expect(deps.resumed.at(-1)).toEqual({ token: "round 2", result: { outcome: "all-voted" } });
    const tied = { outcome: "tied", secondsToAnswer: 3 * 86_400 };
    expect(await deps.steps.tally({ sessionId, round: 2 })).toEqual(tied);
    expect(await deps.steps.tally({ sessionId, round: 2 })).toEqual(tied);
    expect((await deps.loadSession(1)).state).toBe("tied");
    const { results } = await deps.loadSession(1);
    const outcomes = results.map(({ candidates }) => candidates.map(({ outcome, why }) => `${outcome}: ${why}`));
    expect(outcomes).toEqual([
      Array(5).fill("second-round: tie-at-last-place"),
      Array(5).fill("not-chosen: tie-at-last-place"),
    ]);
  });

  it("drafts one decision for each award that the council chose, idempotently", async () => {
    deps = await voteFixture();
    const council = { name: "council-vote", secondsToAnswer: 1000 } as const;
    await deps.nominate(1, "kon-tum", { route: [council] });
    await deps.nominate(2, "gia-lai", { route: [council], award: "MERIT_BCH" });
    await deps.nominate(3, "dak-lak", { route: [council], award: "MERIT_BCH" });
    expect(await deps.open(1, {}, "council")).toMatchObject({ outcome: "opened" });
    const sessionId = anId("s", 1);
    await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
    for (const index of [1, 2, 3, 4]) {
      expect((await deps.cast(`council-${index}`, agreeTo(1, 2, 3))).status).toBe(303);
    }
    await deps.steps.tally({ sessionId, round: 1 });
    await deps.steps.announce({ sessionId });
    const drafted = await deps.steps.draft({ sessionId });
    expect(await deps.steps.draft({ sessionId })).toEqual(drafted);
    const { items: decisions } = await deps.decisions.listPageBySeason("nam-2022", 100);
    expect(decisions.map(({ award, awardees }) => [award, awardees.length]).sort()).toEqual([
      ["FLAG_VCA", 1],
      ["MERIT_BCH", 2],
    ]);
    const { results } = await deps.loadSession(1);
    expect(decisions.map(({ tallyDigest }) => tallyDigest)).toEqual(Array(2).fill(results[0]?.digest));
    expect(deps.started.filter(({ id: item }) => item.startsWith("d-"))).toHaveLength(2);
  });

  it("gives no place to a nominee who withdrew during the vote", async () => {
    deps = await voteFixture();
    await deps.nominate(1, "kon-tum");
    await deps.nominate(2, "gia-lai");
    expect(await deps.open(1)).toMatchObject({ outcome: "opened" });
    const sessionId = anId("s", 1);
    await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
    const before = (await deps.nominations.find(id(1)))!;
    const { holder: _holder, due: _due, ...rest } = before;
    await deps.nominations.save({
      before,
      after: { ...rest, state: "closed", ending: "withdrawn" },
      events: [],
    });
    for (const voter of ["an-dak-lak", "an-dak-nong", "an-lam-dong"]) {
      await deps.cast(voter, agreeTo(1, 2));
    }
    await deps.cast("an-kon-tum", agreeTo(2));
    await deps.steps.tally({ sessionId, round: 1 });
    expect(await deps.steps.announce({ sessionId })).toEqual({ chosen: 1 });
    expect(deps.resumed.map(({ token }) => token)).toEqual([`token of ${id(2)}`]);
  });
});
