// @module-tag premerge

import { afterEach, describe, expect, it } from "vitest";
import { anId } from "#test/support/a-session.ts";
import { startSessionWorkflow } from "./session-machine.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

const id = (number: number) => anId("n", number);
let deps: Awaited<ReturnType<typeof voteFixture>>;

afterEach(() => deps.close());

describe("the session workflow with its real steps", () => {
  let run: Awaited<ReturnType<typeof startSessionWorkflow>>;
  afterEach(() => run.close());

  it("counts at the closing time when a member has not voted", async () => {
    deps = await voteFixture();
    await deps.nominate(1, "kon-tum");
    await deps.open(1);
    run = await startSessionWorkflow(deps, 1);
    for (const voter of ["an-gia-lai", "an-dak-lak", "an-dak-nong"]) {
      await deps.cast(voter, agreeTo(1));
    }
    expect(run.ending()).toBeUndefined();
    await run.advanceTo("2022-10-16T10:00:00.000Z");
    expect(run.ending()).toEqual({ status: "SUCCEEDED", output: { decisionIds: [] } });
    const { state, results } = await deps.loadSession(1);
    expect(state).toBe("announced");
    expect(results[0]?.candidates).toMatchObject([{ agree: 3, absent: 1, basis: 4, needed: 3, why: "passed" }]);
  });

  it("proceeds as soon as all members have voted, including in a second round", async () => {
    deps = await voteFixture({ flagsPerCluster: 4 });
    const provinces = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
    for (const [index, province] of provinces.entries()) await deps.nominate(index + 1, province);
    await deps.open(1);
    run = await startSessionWorkflow(deps, 1);
    const othersOf = (own: number) => agreeTo(...[1, 2, 3, 4, 5].filter((nominee) => nominee !== own));
    for (const [index, province] of provinces.entries()) {
      await deps.cast(`an-${province}`, othersOf(index + 1));
    }
    await run.resume();
    expect((await deps.loadSession(1)).round).toBe(2);
    // In the second round every member disagrees with the fifth nominee, who therefore fails.
    const rejectingFifth = (own: number) =>
      Object.fromEntries(
        Object.entries(othersOf(own)).map(([name, choice]) => [name, name.endsWith(id(5)) ? "disagree" : choice]),
      );
    for (const [index, province] of provinces.entries()) {
      const cast = await deps.cast(`an-${province}`, rejectingFifth(index + 1));
      expect(cast.status).toBe(303);
    }
    await run.resume();
    expect(run.ending()?.status).toBe("SUCCEEDED");
    const { results } = await deps.loadSession(1);
    expect(results[1]?.candidates.map(({ why }) => why)).toEqual([
      ...Array<string>(4).fill("passed"),
      "below-threshold",
    ]);
    expect(deps.resumed.filter(({ token }) => token.startsWith("token of"))).toHaveLength(5);
  });
});
