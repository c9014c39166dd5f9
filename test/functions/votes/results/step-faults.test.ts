// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { reconcileNomination } from "#functions/nominations/stages/reconcile-nomination.ts";
import { announceResult } from "#functions/votes/results/announce-result.handler.ts";
import { tallySession } from "#functions/votes/results/tally-session.handler.ts";
import { inviteVoters } from "#functions/votes/session/open/invite-voters.handler.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { withEveryFault } from "#test/support/fault-injection.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
let lastSessionNumber = 0;

// A new fixture per test, because opening a session reads all earlier sessions of the season.
beforeEach(async () => {
  // Enough places for every nominee created here.
  deps = await voteFixture({ flagsPerCluster: 900 });
});
afterEach(() => deps.close());

const input = (number: number) => ({ sessionId: anId("s", number), round: 1 });

/** Opens a session with two new nominees, from Kon Tum and Gia Lai. */
const openNextSession = async () => {
  deps.setNow("2022-10-10T01:00:00.000Z");
  lastSessionNumber += 1;
  const ids = [2 * lastSessionNumber, 2 * lastSessionNumber + 1] as const;
  await deps.nominate(ids[0], "kon-tum");
  await deps.nominate(ids[1], "gia-lai");
  const { outcome } = await deps.open(lastSessionNumber, {
    nominations: ids.map((id) => anId("n", id)),
  });
  expect(outcome).toBe("opened");
  return lastSessionNumber;
};

const openAndInvite = async () => {
  const number = await openNextSession();
  await deps.steps.invite({ ...input(number), taskToken: `first of ${number}` });
  return number;
};

/**
 * Casts four of five ballots: Gia Lai's nominee gets all of them, and Kon Tum's is one vote short.
 */
const openAndVote = async () => {
  const number = await openAndInvite();
  const [konTum, giaLai] = [2 * number, 2 * number + 1];
  for (const voter of ["an-dak-lak", "an-dak-nong"])
    expect((await deps.cast(voter, agreeTo(konTum, giaLai))).status).toBe(303);
  const against = { ...agreeTo(giaLai), [`choice-${anId("n", konTum)}`]: "disagree" };
  expect((await deps.cast("an-lam-dong", against)).status).toBe(303);
  expect((await deps.cast("an-kon-tum", agreeTo(giaLai))).status).toBe(303);
  deps.setNow("2022-10-16T10:00:00.000Z");
  return number;
};

const openAndCount = async () => {
  const number = await openAndVote();
  await deps.steps.tally(input(number));
  return number;
};

describe("session steps, when any one call fails before or after taking effect", () => {
  it("invite every member to one ballot box, under one key, with working links", async () => {
    const faults = await withEveryFault(
      deps,
      openNextSession,
      (faulty, number) => inviteVoters(faulty, { ...input(number), taskToken: `newest of ${number}` }),
      async (number) => {
        const session = await deps.loadSession(number);
        expect(session.keys).toHaveLength(1);
        expect(session.taskToken).toBe(`newest of ${number}`);
        const box = await deps.ballotBoxes.find(session.id, 1);
        expect(box).toMatchObject({ state: "open", members: 5, cast: 0 });
        for (const { personId } of session.electorate) {
          const { status } = await deps.ballotRoute(aBallotRequest(deps.ballotToken(personId)));
          expect(status).toBe(200);
        }
      },
    );
    expect(faults).toBeGreaterThan(20);
  });

  it("produce one result that a repeated tally does not change", async () => {
    const faults = await withEveryFault(
      deps,
      openAndVote,
      (faulty, number) => tallySession(faulty, input(number)),
      async (number) => {
        const session = await deps.loadSession(number);
        expect(session).toMatchObject({ state: "counted", round: 1 });
        expect(session.results).toHaveLength(1);
        expect(session.results[0]).toMatchObject({
          present: 4,
          candidates: [
            { outcome: "chosen", agree: 4 },
            { outcome: "not-chosen", agree: 2 },
          ],
        });
        expect(await deps.steps.tally(input(number))).toEqual({ outcome: "final" });
        expect(await deps.loadSession(number)).toEqual(session);
      },
    );
    expect(faults).toBeGreaterThan(12);
  });

  it("record each nomination's result once", async () => {
    const faults = await withEveryFault(
      deps,
      openAndCount,
      (faulty, number) => announceResult(faulty, { sessionId: anId("s", number) }),
      async (number) => {
        expect(await deps.loadSession(number)).toMatchObject({ state: "announced" });
        for (const [id, kind] of [
          [2 * number, "not-chosen"],
          [2 * number + 1, "voted"],
        ] as const) {
          const { nominations } = deps;
          const events = await nominations.listEvents(anId("n", id));
          expect(events.map((event) => event.kind)).toEqual([kind]);
          // The recovery sweep delivers any result that the step could not.
          const nomination = (await nominations.find(anId("n", id)))!;
          const stage = await nominations.findStage(nomination.id, nomination.visit);
          await reconcileNomination(deps, { nomination, stage, hasFailed: true });
          expect(deps.resumed.map(({ token }) => token)).toContain(`token of ${nomination.id}`);
        }
      },
    );
    expect(faults).toBeGreaterThan(20);
  });
});
