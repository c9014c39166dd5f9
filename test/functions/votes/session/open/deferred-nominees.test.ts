import { afterAll, beforeAll, expect, it } from "vitest";
import { anId } from "#test/support/a-session.ts";
import { voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeAll(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum", { against: 2 });
  await deps.nominate(2, "gia-lai", { ownerId: "htx-po-ko" });
});
afterAll(() => deps.close());

const only = (number: number) => ({ nominations: [anId("n", number)] });

it("requires a reason to defer an eligible nominee, and emails it to the unit", async () => {
  deps.setNow("2022-10-10T03:00:00.000Z");
  // A nomination that arrived after the form was shown needs no reason; it joins the next list.
  await deps.nominate(3, "dak-lak");
  expect(await deps.open(1, only(1))).toEqual({
    outcome: "refused",
    errors: [{ field: "keptReason", problem: "kept-missing", names: ["HTX gia-lai"] }],
  });
  const keptReason = "Cụm chỉ còn một Cờ.";
  expect(await deps.open(1, { ...only(1), keptReason })).toMatchObject({
    outcome: "opened",
    session: {
      // The count of objections from consulted offices is copied onto the ballot.
      candidates: [{ concerns: expect.arrayContaining([{ kind: "office", count: 2 }]) as unknown }],
      keptBack: { reason: keptReason, nominees: [{ nominationId: anId("n", 2) }] },
    },
  });

  for (const taskToken of ["one", "two"]) {
    await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken });
  }
  const deferralNotices = deps.mails.filter(({ about }) => about.includes(anId("n", 2)));
  expect(deferralNotices.map(({ to }) => to.personId)).toEqual(["hoa"]);
  expect(deferralNotices[0]?.text).toContain(keptReason);
});

it("notifies a deferred unit of an award without a quota at the announcement, unless a later session listed it", async () => {
  deps.setNow("2022-10-11T01:00:00.000Z");
  for (const [number, province] of [
    [4, "kon-tum"],
    [5, "gia-lai"],
    [6, "dak-lak"],
  ] as const) {
    await deps.nominate(number, province, {
      award: "MERIT_BCH",
      ownerId: "htx-po-ko",
      route: [{ name: "council-vote", secondsToAnswer: 1000 }],
    });
  }
  deps.setNow("2022-10-11T03:00:00.000Z");
  const keptReason = "Họp theo danh hiệu.";
  const opened = await deps.open(4, { ...only(4), keptReason }, "council");
  expect(opened.outcome).toBe("opened");
  deps.setNow("2022-10-11T03:05:00.000Z");
  expect((await deps.open(5, { ...only(5), keptReason }, "council")).outcome).toBe("opened");
  await deps.steps.invite({ sessionId: anId("s", 4), round: 1, taskToken: "four" });
  const deferralNotices = () =>
    deps.mails.filter(({ subject }) => subject.startsWith("Để lại")).flatMap(({ about }) => about);
  const before = deferralNotices();

  deps.setNow("2022-10-17T01:00:00.000Z");
  await deps.steps.tally({ sessionId: anId("s", 4), round: 1 });
  await deps.steps.announce({ sessionId: anId("s", 4) });
  await deps.steps.announce({ sessionId: anId("s", 4) });
  expect(deferralNotices().slice(before.length)).toEqual([anId("n", 6)]);

  // The meeting's second vote kept it back for the same reason, which is no news.
  await deps.steps.invite({ sessionId: anId("s", 5), round: 1, taskToken: "five" });
  await deps.steps.tally({ sessionId: anId("s", 5), round: 1 });
  await deps.steps.announce({ sessionId: anId("s", 5) });
  expect(deferralNotices().slice(before.length)).toEqual([anId("n", 6)]);
});
