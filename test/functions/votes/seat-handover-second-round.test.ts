// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { recountSession } from "#functions/audit/verify/verify-nominations.ts";
import { buildMinutes } from "#functions/votes/minutes/minutes.rules.ts";
import { handOverSeatInSessions } from "#functions/votes/seats/hand-over-seats.ts";
import { startSessionWorkflow } from "./session-machine.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

const provinces = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
const successor = { id: "p-next", name: "Bình", email: "binh@kon-tum.example" };
let deps: Awaited<ReturnType<typeof voteFixture>>;
let run: Awaited<ReturnType<typeof startSessionWorkflow>>;

const vote = async (voters: Readonly<Record<string, string>>) => {
  for (const [index, province] of provinces.entries()) {
    const others = [1, 2, 3, 4, 5].filter((number) => number !== index + 1);
    const voter = voters[province] ?? `an-${province}`;
    expect((await deps.cast(voter, agreeTo(...others))).status).toBe(303);
  }
  await run.resume();
};

/**
 * Five nominees tie for four places. Kon Tum's seat is handed over after its first-round ballot.
 */
beforeAll(async () => {
  deps = await voteFixture({ flagsPerCluster: 4 });
  for (const [index, province] of provinces.entries()) await deps.nominate(index + 1, province);
  await deps.open(1);
  run = await startSessionWorkflow(deps, 1);
});
afterAll(async () => {
  await run.close();
  await deps.close();
});

it("lets the seat's new holder vote in the second round", async () => {
  const seat = { role: "cluster-voter", organisationId: "lm-kon-tum" } as const;
  expect((await deps.cast("an-kon-tum", agreeTo(2, 3, 4, 5))).status).toBe(303);
  const [before] = await deps.registry.listSeatHolders(seat, "2022-10-10");
  await deps.registry.handOverSeat(
    { ...before!.role, until: "2022-10-09" },
    { ...seat, personId: successor.id, from: "2022-10-10" },
    successor,
  );
  const handOver = { seat, from: "an-kon-tum", next: successor, by: "admin" };
  const [passed] = await handOverSeatInSessions(deps, handOver);
  expect(passed?.outcome).toBe("already-cast");
  expect(deps.ballotToken(successor.id)).toBe("");
  for (const [index, province] of provinces.entries()) {
    const others = [1, 2, 3, 4, 5].filter((number) => number !== index + 1);
    if (province !== "kon-tum") await deps.cast(`an-${province}`, agreeTo(...others));
  }
  await run.resume();
  expect((await deps.loadSession(1)).round).toBe(2);
  expect(deps.mails.filter(({ kind, to }) => kind === "ballot-asked" && to.name === "Bình")).toHaveLength(1);
  await vote({ "kon-tum": successor.id });

  const session = await deps.loadSession(1);
  expect(session.results.map(({ successions = [] }) => successions.map(({ name }) => name))).toEqual([[], ["Bình"]]);
  expect(session.results.map(({ mayVote, present }) => [mayVote, present])).toEqual([
    [5, 5],
    [5, 5],
  ]);
  const { checks } = await recountSession(deps, session.id, []);
  expect(checks.slice(0, -1).flatMap(({ differences }) => differences)).toEqual([]);
  const minutes = buildMinutes({
    session,
    voted: new Set<string>(),
    names: new Map(),
    units: new Map(),
    chair: undefined,
    leaderId: undefined,
    publicUrl: "https://suyton.example",
  });
  expect(minutes.members.find(({ name }) => name === "An kon-tum")).toMatchObject({
    presence: "link",
  });
  expect(minutes.opening).toContainEqual(expect.stringContaining("bỏ phiếu của vị trí này từ vòng 2"));
});
