import { afterEach, expect, it } from "vitest";
import type { TypedReport } from "../../../schemas/typed-report.ts";
import { anId } from "../../support/a-session.ts";
import { agreeTo, voteWorld } from "./vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;

afterEach(() => world.close());

const provinces = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
const reportOf = (workers: string, women: string): TypedReport => ({
  year: 2022,
  texts: {},
  figures: { workers: { now: workers, before: "" }, women: { now: women, before: "" } },
});

/** Five who are equal over four flags, of whom the second has seven women in ten. */
const play = async (now: string, date: string) => {
  world = await voteWorld({ flagsPerCluster: 4 });
  world.setNow(now);
  for (const [at, province] of provinces.entries()) {
    const report = at === 1 ? reportOf("30", "21") : reportOf("30", at === 2 ? "20" : "");
    await world.nominate(at + 1, province, { report });
  }
  expect(await world.open(1, { date })).toMatchObject({ outcome: "opened" });
  const sessionId = anId("s", 1);
  await world.steps.invite({ sessionId, round: 1, taskToken: "round 1" });
  for (const [at, province] of provinces.entries()) {
    const others = [1, 2, 3, 4, 5].filter((one) => one !== at + 1);
    expect((await world.cast(`an-${province}`, agreeTo(...others))).status).toBe(303);
  }
  const next = await world.steps.tally({ sessionId, round: 1 });
  const { candidates } = (await world.session(1)).results[0]!;
  return { next, told: candidates.map(({ outcome, why }) => `${outcome}: ${why}`) };
};

const again = "second-round: tie-at-last-place";

it("gives a place to a collective mostly of women as its report says, and lets the others meet again", async () => {
  const { next, told } = await play("2025-07-01T01:00:00.000Z", "2025-07-07");
  expect(next).toMatchObject({ outcome: "second-round", round: 2 });
  expect(told).toEqual([again, "chosen: women-first", again, again, again]);
  expect((await world.session(1)).candidates.map(({ workers }) => workers)).toEqual([
    undefined,
    { all: 30, women: 21 },
    { all: 30, women: 20 },
    undefined,
    undefined,
  ]);
});

it("changes nothing in a session that opened the day before the law", async () => {
  const { told } = await play("2025-06-30T01:00:00.000Z", "2025-07-07");
  expect(told).toEqual(Array(5).fill(again));
});
