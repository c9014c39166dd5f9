// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { askChair } from "#functions/votes/tie/ask-chair.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, range, unitName } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";

const leader = "can-bo-1";

let deps: BlocFixture;
beforeEach(async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 6))], season: { flagsPerCluster: 1 } });
  for (const unit of [2, 3]) await deps.nominate(unit, 95);
});
afterEach(() => deps.close());

function aRequestOf(who: string, age: "old" | "recent") {
  const viewer = { ...deps.viewer(who), ...(age === "old" && { hasOldSignIn: true as const }) };
  return aSignedInRequest(viewer, { path: "/", params: { id: anId("n", 2) } });
}

const readHome = async (who: string, age: "old" | "recent") => parsePage(await showHome(deps, aRequestOf(who, age)));

it("tells a bloc's leader with an old sign-in that a task waits, but names no other unit's nominee", async () => {
  expect((await readHome(leader, "recent")).text).toContain(unitName(2));

  const { text, headings } = await readHome(leader, "old");
  expect(headings).toContain("Một việc khác đang chờ");
  expect(text).not.toContain(unitName(2));
});

it("still calls a voter with an old sign-in to her ballot", async () => {
  await deps.openVote(leader, [2, 3]);
  expect((await readHome("can-bo-4", "old")).text).toContain("Bỏ phiếu kín");
});

it("shows an old sign-in no tie on her own dossier", async () => {
  await deps.openVote(leader, [2, 3]);
  for (const unit of range(1, 6)) await deps.cast(unit, [2, 3], () => true);
  await deps.count();
  await askChair(deps, { sessionId: deps.sessionId, taskToken: "tie" });

  const readDossier = async (age: "old" | "recent") =>
    parsePage(await showDossier(deps, aRequestOf("can-bo-2", age))).text;
  expect(await readDossier("recent")).toMatch(/ngang nhau/u);
  expect(await readDossier("old")).not.toMatch(/ngang nhau/u);
});
