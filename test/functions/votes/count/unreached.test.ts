import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showSession } from "../../../../functions/votes/follow/show-session.ts";
import { printMinutes } from "../../../../functions/votes/minutes/print-minutes.ts";
import { remindVotersRoute } from "../../../../functions/votes/run/remind-voters.ts";
import type { MinutesPaper } from "../../../../schemas/papers/paper.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { sessionMachine } from "../session-machine.ts";
import { agreeTo, voteWorld } from "../vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
let run: Awaited<ReturnType<typeof sessionMachine>>;
const closing = "2022-10-16T10:00:00.000Z";

beforeEach(async () => {
  world = await voteWorld();
  await world.nominate(1, "kon-tum");
  await world.nominate(2, "gia-lai");
  await world.open(1);
  run = await sessionMachine(world, 1);
});
afterEach(async () => {
  await run.close();
  await world.close();
});

/** The newest invitation of a member comes back. */
const comesBack = (personId: string) => {
  const invitations = world.mails.filter(({ kind }) => /^ballot-(asked|extended)$/.test(kind));
  return world.mailRecords.bounced(invitations.findLast(({ to }) => to.personId === personId)!.id);
};
const visit = async (personId: string, fields?: Record<string, string>) => {
  const person = (await world.registry.person(personId))!;
  const viewer = { person, seats: await world.registry.seatsOf(personId, "2022-10-10") };
  const path = `/sessions/${anId("s", 1)}`;
  return visitBy(viewer, {
    path,
    params: { id: anId("s", 1) },
    ...(fields && { method: "POST" as const, form: new URLSearchParams(fields) }),
  });
};
const pageFor = async (personId: string) =>
  String((await showSession(world)(await visit(personId))).body);

describe("while an invitation has not arrived when a session closes", () => {
  it("the session goes on by itself, twice at most, and whoever runs it is told why", async () => {
    await world.cast("an-gia-lai", agreeTo(1));
    await comesBack("an-kon-tum");
    expect(await pageFor("an-lam-dong")).toContain("Thư chưa tới: An kon-tum");
    await run.advanceTo(closing);
    const [first] = (await world.session(1)).extensions ?? [];
    expect(first).toMatchObject({ by: "system", from: closing, unreached: ["An kon-tum"] });
    expect((await world.session(1)).closesAt).toBe("2022-10-18T16:59:59.999Z");
    const told = world.mails.filter(({ kind }) => kind === "voters-unreached");
    expect(told.map(({ to }) => to.personId)).toEqual(["desk"]);
    expect(told[0]?.html).toContain("An kon-tum");

    await comesBack("an-kon-tum");
    await run.advanceTo("2022-10-18T17:00:00.000Z");
    expect((await world.session(1)).extensions).toHaveLength(2);
    await comesBack("an-kon-tum");
    await run.advanceTo("2022-10-21T17:00:00.000Z");
    expect(run.ending()?.status).toBe("SUCCEEDED");

    let paper: MinutesPaper | undefined;
    const drawMinutes = (drawn: MinutesPaper) => {
      paper = drawn;
      return Promise.resolve(new Uint8Array());
    };
    await printMinutes({ ...world, drawMinutes })(await visit("desk"));
    expect(paper?.opening.join(" ")).toContain("hệ thống tự gia hạn, vì đến giờ đóng thư mời");
  });

  it("the session goes on whether or not that member has voted, and no page tells which", async () => {
    await world.cast("an-kon-tum", agreeTo(2));
    await comesBack("an-kon-tum");
    await run.advanceTo(closing);
    expect((await world.session(1)).extensions).toHaveLength(1);
  });

  it("it closes at its time once the invitation was sent again, also to who has voted", async () => {
    await world.cast("an-kon-tum", agreeTo(2));
    for (const id of ["an-kon-tum", "an-gia-lai"]) await comesBack(id);
    await remindVotersRoute(world)(await visit("desk", { number: "1" }));
    const again = world.mails.filter(({ id }) => id.startsWith("ballot-again"));
    expect(again.map(({ to }) => to.personId).sort()).toEqual(["an-gia-lai", "an-kon-tum"]);
    expect(await pageFor("desk")).not.toContain("Thư chưa tới");
    await run.advanceTo(closing);
    expect((await world.session(1)).state).toBe("announced");
  });
});
