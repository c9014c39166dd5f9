// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import type { AchievementReportInput } from "#schemas/nominations/achievement-report.ts";
import { anId } from "#test/support/a-session.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;

afterEach(() => deps.close());

const provinces = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
const reportOf = (workers: string, women: string): AchievementReportInput => ({
  year: 2022,
  texts: {},
  figures: { workers: { now: workers, before: "" }, women: { now: women, before: "" } },
});

const inNominationOrder = <Item extends { readonly nominationId: string }>(items: readonly Item[]) =>
  items.toSorted((a, b) => a.nominationId.localeCompare(b.nominationId));

/** Runs a vote in which five nominees tie for four flags and the second has 70% women. */
const runTiedVote = async (now: string, date: string) => {
  deps = await voteFixture({ flagsPerCluster: 4 });
  deps.setNow(now);
  for (const [index, province] of provinces.entries()) {
    const report = index === 1 ? reportOf("30", "21") : reportOf("30", index === 2 ? "20" : "");
    await deps.nominate(index + 1, province, { report });
  }
  expect(await deps.open(1, { date })).toMatchObject({ outcome: "opened" });
  const sessionId = anId("s", 1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "round 1" });
  for (const [index, province] of provinces.entries()) {
    const others = [1, 2, 3, 4, 5].filter((nominee) => nominee !== index + 1);
    expect((await deps.cast(`an-${province}`, agreeTo(...others))).status).toBe(303);
  }
  const next = await deps.steps.tally({ sessionId, round: 1 });
  const candidates = inNominationOrder((await deps.loadSession(1)).results[0]!.candidates);
  return { next, outcomes: candidates.map(({ outcome, why }) => `${outcome}: ${why}`) };
};

const secondRound = "second-round: tie-at-last-place";

it("awards a tied place to a collective that reports mostly women, and sends the rest to a second round", async () => {
  const { next, outcomes } = await runTiedVote("2025-07-01T01:00:00.000Z", "2025-07-07");
  expect(next).toMatchObject({ outcome: "second-round", round: 2 });
  expect(outcomes).toEqual([secondRound, "chosen: women-first", secondRound, secondRound, secondRound]);
  expect(inNominationOrder((await deps.loadSession(1)).candidates).map(({ workers }) => workers)).toEqual([
    undefined,
    { all: 30, women: 21 },
    { all: 30, women: 20 },
    undefined,
    undefined,
  ]);
});

it("does not apply to a session opened the day before the law took effect", async () => {
  const { outcomes } = await runTiedVote("2025-06-30T01:00:00.000Z", "2025-07-07");
  expect(outcomes).toEqual(Array(5).fill(secondRound));
});
