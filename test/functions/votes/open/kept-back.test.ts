import { afterAll, beforeAll, expect, it } from "vitest";
import { anId } from "../../../support/a-session.ts";
import { voteWorld } from "../vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;

beforeAll(async () => {
  world = await voteWorld();
  await world.nominate(1, "kon-tum", { against: 2 });
  await world.nominate(2, "gia-lai", { ownerId: "htx-po-ko" });
});
afterAll(() => world.close());

const only = (number: number) => ({ nominations: [anId("n", number)] });

it("nobody who could be voted on is left for a later session without a reason, which the unit is told", async () => {
  world.setNow("2022-10-10T03:00:00.000Z");
  // What has come since the form was shown goes on the next list by itself.
  await world.nominate(3, "dak-lak");
  expect(await world.open(1, only(1))).toEqual({
    outcome: "refused",
    errors: [{ field: "keptReason", problem: "kept-missing", names: ["HTX gia-lai"] }],
  });
  const keptReason = "Cụm chỉ còn một Cờ.";
  expect(await world.open(1, { ...only(1), keptReason })).toMatchObject({
    outcome: "opened",
    session: {
      // What offices had against somebody stands on the ballot, too.
      candidates: [{ against: 2 }],
      keptBack: { reason: keptReason, nominees: [{ nominationId: anId("n", 2) }] },
    },
  });

  for (const taskToken of ["one", "two"]) {
    await world.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken });
  }
  const told = world.mails.filter(({ about }) => about.includes(anId("n", 2)));
  expect(told.map(({ to }) => to.personId)).toEqual(["hoa"]);
  expect(told[0]?.text).toContain(keptReason);
});

it("a unit of an award without places hears of it with the results, if no later session has taken it", async () => {
  world.setNow("2022-10-11T01:00:00.000Z");
  for (const [number, province] of [
    [4, "kon-tum"],
    [5, "gia-lai"],
    [6, "dak-lak"],
  ] as const) {
    await world.nominate(number, province, {
      award: "MERIT_BCH",
      ownerId: "htx-po-ko",
      route: [{ name: "council-vote", secondsToAnswer: 1000 }],
    });
  }
  world.setNow("2022-10-11T03:00:00.000Z");
  const keptReason = "Họp theo danh hiệu.";
  const opened = await world.open(4, { ...only(4), keptReason }, "council");
  expect(opened.outcome).toBe("opened");
  world.setNow("2022-10-11T03:05:00.000Z");
  expect((await world.open(5, { ...only(5), keptReason }, "council")).outcome).toBe("opened");
  await world.steps.invite({ sessionId: anId("s", 4), round: 1, taskToken: "four" });
  const told = () =>
    world.mails.filter(({ subject }) => subject.startsWith("Để lại")).flatMap(({ about }) => about);
  const before = told();

  world.setNow("2022-10-17T01:00:00.000Z");
  await world.steps.tally({ sessionId: anId("s", 4), round: 1 });
  await world.steps.announce({ sessionId: anId("s", 4) });
  await world.steps.announce({ sessionId: anId("s", 4) });
  expect(told().slice(before.length)).toEqual([anId("n", 6)]);
});
