import { afterEach, beforeEach, expect, it } from "vitest";
import { openTask } from "#functions/home/open-task.handler.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
  deps.setNow("2022-10-11T03:00:00.000Z");
});
afterEach(() => deps.close());

async function press(season: string, who = "lan", stage = "province-review") {
  const form = new URLSearchParams({ task: "review", season, stage });
  return (await openTask(deps, { viewer: signedInAs(who), form })).headers?.["location"];
}

it("opens a review of the season, although another season's is more urgent", async () => {
  await deps.nominate(2, { seasonId: "nam-2022" });
  expect(await press("nam-2022")).toContain(anId("n", 2));
  expect(await press("dot-xuat")).toContain(anId("n", 1));
});

it("opens the province's table only if all its dossiers are of the season", async () => {
  await deps.nominate(2, { nominee: { kind: "individual", name: "Lê An", organisationId: "htx-po-ko" } });
  expect(await press("dot-xuat")).toMatch(/reviewer_lm-kon-tum_lm-kon-tum$/u);
  await deps.nominate(3, { seasonId: "nam-2022" });
  expect(await press("dot-xuat")).toContain(anId("n", 1));
});

it.each([
  ["nam-2022", "lan", "province-review"],
  ["dot-xuat", "binh", "province-review"],
  ["dot-xuat", "lan", "none"],
  ["", "lan", "province-review"],
])("finds nothing in “%s” for %s at %s", async (season, who, stage) => {
  expect(await press(season, who, stage)).toBe("/?said=gone");
});
