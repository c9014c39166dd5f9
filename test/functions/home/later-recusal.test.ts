import { expect, it, onTestFinished } from "vitest";
import { openTask } from "#functions/home/open-task.handler.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

/** The reviewer becomes an officer of the first dossier's unit on the day after it reaches her. */
async function setUp() {
  const seat = { role: "officer", organisationId: "htx-po-ko", personId: "lan", from: "2022-10-11" } as const;
  const deps = await deskFixture({ ...sampleRegistry, roles: [...sampleRegistry.roles, seat] });
  onTestFinished(() => deps.close());
  await deps.nominate(1);
  const press = async () => {
    const form = new URLSearchParams({ task: "review" });
    return (await openTask(deps, { viewer: signedInAs("lan"), form })).headers?.["location"];
  };
  return { deps, press };
}

it("opens a review that its holder may still answer, and records no recusal", async () => {
  const { deps, press } = await setUp();
  expect(await press()).toContain(anId("n", 1));
  expect((await deps.stage(1)).recused ?? []).toEqual([]);
});

it("skips a review from which its holder has become recused, also while the indexes lag", async () => {
  const { deps, press } = await setUp();
  deps.setNow("2022-10-11T03:00:00.000Z");
  const nominee = { kind: "collective", name: "HTX Khác", organisationId: "htx-khac" } as const;
  await deps.nominate(2, { ownerId: "htx-khac", nominee });
  await deps.holdIndexes();
  expect(await press()).toContain(anId("n", 2));
});

it("tells the desk once if the only holder has become recused, and ends her task", async () => {
  const { deps, press } = await setUp();
  deps.setNow("2022-10-11T03:00:00.000Z");
  expect(await press()).toContain(anId("n", 1));
  expect(await press()).toBe("/?said=gone");
  expect(deps.mails.filter(({ kind }) => kind === "review-recused").map(({ to }) => to.personId)).toEqual(["desk"]);
});
