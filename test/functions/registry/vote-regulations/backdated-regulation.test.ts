import { expect, it, onTestFinished } from "vitest";
import { enterRegulation } from "#functions/registry/vote-regulations/enter-regulation.handler.ts";
import { resolveVoteRule } from "#functions/votes/session/applicable-rule.rules.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { seatChangeDriver } from "../seat-change-fixture.ts";

const start = async () => {
  const deps = await voteFixture();
  onTestFinished(() => deps.close());
  const propose = (fields: Record<string, string>) => {
    const form = new URLSearchParams({
      issuer: "Chính phủ",
      date: "15/08/2022",
      subject: "Quy định về thi đua, khen thưởng",
      note: "Theo Công báo",
      passing: "percent",
      percent: "75",
      awards: "FLAG_VCA",
      step: "propose",
      ...fields,
    });
    return enterRegulation(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", form }));
  };
  return { deps, propose, seats: seatChangeDriver(deps) };
};

it("takes the decree of 1 October 2026 in December", async () => {
  const { deps, propose, seats } = await start();
  deps.setNow("2026-12-21T03:00:00.000Z");
  const decree = { number: "368/2026/NĐ-CP", bodies: "council" };
  expect((await propose({ ...decree, from: "2026-09-30" })).status).toBe(422);
  expect((await propose({ ...decree, from: "2026-10-01" })).status).toBe(303);
  await seats.answer("desk", "agreed");
  const regulations = await deps.registry.listRegulations();
  expect(
    ["2026-09-30", "2026-10-01", "2026-10-02"].map(
      (day) => resolveVoteRule({ body: "council" }, "FLAG_VCA", day, regulations).passing,
    ),
  ).toEqual([{ percent: 80 }, { percent: 75 }, { percent: 75 }]);
});

it("leaves an open session under its rule", async () => {
  const { deps, propose, seats } = await start();
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  const { rules } = await deps.loadSession(1);
  await propose({ number: "45/QĐ-LMHTXVN", bodies: "cluster", from: "2022-10-01" });
  await seats.answer("desk", "agreed");
  expect(await deps.registry.listRegulations()).toHaveLength(1);
  expect((await deps.loadSession(1)).rules).toEqual(rules);
  expect(rules?.FLAG_VCA?.passing).not.toEqual({ percent: 75 });
});
