// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { loadNominationsAwaitingDraft } from "#functions/decisions/draft/awaiting-draft.ts";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { announceResult } from "#functions/votes/results/announce-result.handler.ts";
import { anId } from "#test/support/a-session.ts";
import { freezeAsDesk, unfreezeAsDesk } from "#test/support/freezing.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

const id = (number: number) => anId("n", number);
const provinces = ["kon-tum", "gia-lai"];
const sessionId = anId("s", 1);
let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeEach(async () => {
  deps = await voteFixture();
  for (const [index, province] of provinces.entries()) await deps.nominate(index + 1, province);
});
afterEach(() => deps.close());

const openAndInvite = async (number = 1) => {
  expect(await deps.open(number)).toMatchObject({ outcome: "opened" });
  await deps.steps.invite({ sessionId: anId("s", number), round: 1, taskToken: "one" });
};
const castAllBallots = async () => {
  for (const voter of ["an-dak-lak", "an-dak-nong", "an-lam-dong"]) {
    expect((await deps.cast(voter, agreeTo(1, 2))).status).toBe(303);
  }
  expect((await deps.cast("an-kon-tum", agreeTo(2))).status).toBe(303);
  expect((await deps.cast("an-gia-lai", agreeTo(1))).status).toBe(303);
};
const listedIds = async (number: number) =>
  (await deps.loadSession(number)).candidates.map(({ nominationId }) => nominationId);

describe("a frozen nominee", () => {
  it("is excluded with the reason, and listed in the next session once unfrozen", async () => {
    await freezeAsDesk(deps, id(1));
    expect(await deps.open(1)).toMatchObject({
      outcome: "refused",
      errors: [{ problem: "left-out", names: ["HTX kon-tum"] }],
    });
    expect(await deps.open(1, { nominations: [id(2)] })).toMatchObject({ outcome: "opened" });
    expect(await listedIds(1)).toEqual([id(2)]);
    await unfreezeAsDesk(deps, id(1));
    expect(await deps.open(2)).toMatchObject({ outcome: "opened" });
    expect(await listedIds(2)).toEqual([id(1)]);
  });

  it("frozen during the vote gets no result, stays at its stage and joins a later session", async () => {
    await openAndInvite();
    await freezeAsDesk(deps, id(1));
    const before = await deps.nominations.find(id(1));
    await castAllBallots();
    await deps.steps.tally({ sessionId, round: 1 });
    const announce = () => deps.steps.announce({ sessionId });
    expect([await announce(), await announce()]).toEqual([{ chosen: 1 }, { chosen: 1 }]);
    const [other, frozen] = (await deps.loadSession(1)).results[0]?.candidates ?? [];
    expect(frozen).toMatchObject({ outcome: "waiting", why: "frozen", agree: 4 });
    expect(other).toMatchObject({ outcome: "chosen", why: "passed" });
    expect(deps.resumed.map(({ token }) => token)).toEqual(["one", `token of ${id(2)}`]);
    expect(await deps.nominations.find(id(1))).toEqual(before);
    await unfreezeAsDesk(deps, id(1));
    await openAndInvite(2);
    expect(await listedIds(2)).toContain(id(1));
  });

  it("frozen between count and announcement is held back, even if the announcement is repeated", async () => {
    await openAndInvite();
    await castAllBallots();
    await deps.steps.tally({ sessionId, round: 1 });
    await freezeAsDesk(deps, id(1));
    expect(await deps.steps.announce({ sessionId })).toEqual({ chosen: 1 });
    const { heldBack, version } = await deps.loadSession(1);
    expect(heldBack?.nominationIds).toEqual([id(1)]);
    await unfreezeAsDesk(deps, id(1));
    expect(await deps.steps.announce({ sessionId })).toEqual({ chosen: 1 });
    expect((await deps.loadSession(1)).version).toBe(version);
    const events = await deps.nominations.listEvents(id(1));
    expect(events.map(({ kind }) => kind)).toEqual(["frozen", "unfrozen"]);
    expect(deps.resumed.map(({ token }) => token)).toEqual(["one", `token of ${id(2)}`]);
  });

  it("chosen by the council gets a separate decision on the same vote once unfrozen", async () => {
    const route = [{ name: "council-vote", secondsToAnswer: 1000 }] as const;
    for (const index of [3, 4]) await deps.nominate(index, "dak-lak", { route: [...route] });
    expect(await deps.open(2, {}, "council")).toMatchObject({ outcome: "opened" });
    const council = { sessionId: anId("s", 2) };
    await deps.steps.invite({ ...council, round: 1, taskToken: "two" });
    for (const index of [1, 2, 3, 4]) await deps.cast(`council-${index}`, agreeTo(3, 4));
    await deps.steps.tally({ ...council, round: 1 });
    expect(await deps.steps.announce(council)).toEqual({ chosen: 2 });
    await freezeAsDesk(deps, id(3));
    const drafted = await deps.steps.draft(council);
    expect(await deps.steps.draft(council)).toEqual(drafted);
    const { items: all } = await deps.decisions.listPageBySeason("nam-2022", 100);
    const summary = all.map(({ state, cancelled, awardees }) => [
      state,
      cancelled?.why,
      awardees.map(({ nominationId }) => nominationId),
    ]);
    expect(summary.toSorted()).toEqual([
      ["cancelled", "frozen", [id(3)]],
      ["waiting", undefined, [id(4)]],
    ]);

    // Simulates its workflow having reached the decision stage.
    await unfreezeAsDesk(deps, id(3));
    const before = (await deps.nominations.find(id(3)))!;
    const decision = [
      { name: "council-vote", secondsToAnswer: 1 },
      { name: "decision", secondsToAnswer: 1 },
    ];
    await deps.nominations.save({
      before,
      after: { ...before, route: decision as typeof before.route, current: 1 },
      events: [],
    });
    const [undecided, ...others] = (await loadNominationsAwaitingDraft(deps, "nam-2022")).items;
    expect([undecided?.nomination.id, others]).toEqual([id(3), []]);
    const gathering = {
      id: anId("d", 900),
      seasonId: "nam-2022",
      award: "FLAG_VCA" as const,
      actor: { kind: "system" as const },
      before: undecided?.before?.id,
    };
    expect(await draftDecisionForGroup(deps, gathering)).toBe("drafted");
    const [counted] = (await deps.loadSession(2)).results;
    expect(await deps.decisions.find(anId("d", 900))).toMatchObject({
      sessionId: anId("s", 2),
      tallyDigest: counted?.digest,
      state: "waiting",
      awardees: [{ nominationId: id(3) }],
    });
  });

  it("frozen after receiving its result keeps it when the announcement is retried", async () => {
    await openAndInvite();
    await castAllBallots();
    await deps.steps.tally({ sessionId, round: 1 });
    const { sessions } = deps;
    const failing = { ...sessions, save: () => Promise.reject(new Error("cut off")) };
    const interrupted = announceResult({ ...deps, sessions: failing }, { sessionId });
    await expect(interrupted).rejects.toThrow("cut off");
    await freezeAsDesk(deps, id(1));
    expect(await deps.steps.announce({ sessionId })).toEqual({ chosen: 2 });
    expect((await deps.loadSession(1)).heldBack).toBeUndefined();
  });
});
