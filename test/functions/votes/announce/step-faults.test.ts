import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { healNomination } from "../../../../functions/desk/heal-nomination.ts";
import { announceResult } from "../../../../functions/votes/announce/announce-result.ts";
import { tallySession } from "../../../../functions/votes/count/tally-session.ts";
import { inviteVoters } from "../../../../functions/votes/open/invite-voters.ts";
import { linkVisit } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { withEveryFault } from "../../../support/faulty.ts";
import { agreeTo, voteWorld } from "../vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
let last = 0;

// A world for each step: opening a session looks at all that a season had before.
beforeEach(async () => {
  // Places enough for all that are ever nominated here.
  world = await voteWorld({ flagsPerCluster: 900 });
});
afterEach(() => world.close());

const input = (number: number) => ({ sessionId: anId("s", number), round: 1 });

/** A session over two nominees of its own, from Kon Tum and Gia Lai. */
const opened = async () => {
  world.setNow("2022-10-10T01:00:00.000Z");
  last += 1;
  const ids = [2 * last, 2 * last + 1] as const;
  await world.nominate(ids[0], "kon-tum");
  await world.nominate(ids[1], "gia-lai");
  const { outcome } = await world.open(last, { nominations: ids.map((id) => anId("n", id)) });
  expect(outcome).toBe("opened");
  return last;
};

const invited = async () => {
  const number = await opened();
  await world.steps.invite({ ...input(number), taskToken: `first of ${number}` });
  return number;
};

/** Four of five have voted: Gia Lai's nominee has all who may, Kon Tum's is one vote short. */
const voted = async () => {
  const number = await invited();
  const [konTum, giaLai] = [2 * number, 2 * number + 1];
  for (const voter of ["an-dak-lak", "an-dak-nong"])
    expect((await world.cast(voter, agreeTo(konTum, giaLai))).status).toBe(303);
  const against = { ...agreeTo(giaLai), [`choice-${anId("n", konTum)}`]: "disagree" };
  expect((await world.cast("an-lam-dong", against)).status).toBe(303);
  expect((await world.cast("an-kon-tum", agreeTo(giaLai))).status).toBe(303);
  world.setNow("2022-10-16T10:00:00.000Z");
  return number;
};

const counted = async () => {
  const number = await voted();
  await world.steps.tally(input(number));
  return number;
};

describe("a step of a session, whatever call fails once, before or after its work", () => {
  it("invites everybody to one box under one key, by links that work", async () => {
    const faults = await withEveryFault(
      world,
      opened,
      (faulty, number) =>
        inviteVoters(faulty)({ ...input(number), taskToken: `newest of ${number}` }),
      async (number) => {
        const session = await world.session(number);
        expect(session.keys).toHaveLength(1);
        expect(session.taskToken).toBe(`newest of ${number}`);
        const box = await world.ballotBoxes.find(session.id, 1);
        expect(box).toMatchObject({ state: "open", members: 5, cast: 0 });
        for (const { personId } of session.electorate) {
          const { status } = await world.vote(linkVisit(world.ballotToken(personId)));
          expect(status).toBe(200);
        }
      },
    );
    expect(faults).toBeGreaterThan(20);
  }, 300_000);

  it("counts to one result, which a recount and a repeat leave as it is", async () => {
    const faults = await withEveryFault(
      world,
      voted,
      (faulty, number) => tallySession(faulty)(input(number)),
      async (number) => {
        const session = await world.session(number);
        expect(session).toMatchObject({ state: "counted", round: 1 });
        expect(session.results).toHaveLength(1);
        expect(session.results[0]).toMatchObject({
          present: 4,
          candidates: [
            { outcome: "not-chosen", agree: 2 },
            { outcome: "chosen", agree: 4 },
          ],
        });
        expect(await world.steps.tally(input(number))).toEqual({ outcome: "final" });
        expect(await world.session(number)).toEqual(session);
      },
    );
    expect(faults).toBeGreaterThan(12);
  }, 300_000);

  it("gives every nomination its result once", async () => {
    const faults = await withEveryFault(
      world,
      counted,
      (faulty, number) => announceResult(faulty)({ sessionId: anId("s", number) }),
      async (number) => {
        expect(await world.session(number)).toMatchObject({ state: "announced" });
        for (const [id, kind] of [
          [2 * number, "not-chosen"],
          [2 * number + 1, "voted"],
        ] as const) {
          const { nominations } = world;
          const events = await nominations.events(anId("n", id));
          expect(events.map((one) => one.kind)).toEqual([kind]);
          // What could not be passed on is passed on by the sweep.
          const nomination = (await nominations.find(anId("n", id)))!;
          const stage = await nominations.stage(nomination.id, nomination.visit);
          await healNomination(world)({ nomination, stage, gaveUp: true });
          expect(world.resumed.map(({ token }) => token)).toContain(`token of ${nomination.id}`);
        }
      },
    );
    expect(faults).toBeGreaterThan(20);
  }, 300_000);
});
