import { afterEach, beforeEach, expect, it } from "vitest";
import { loadSubmitObstacles } from "#functions/nominations/eligibility/submit-obstacles.ts";
import { scoreSelf } from "#functions/nominations/scores/score-self.handler.ts";
import { routes } from "#schemas/routes/routes.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aBloc, blocFixture, type BlocFixture, blocSeason, range } from "#test/support/bloc-fixture.ts";
import { sampleCriteria, withShownScale } from "./scale-fixture.ts";

const nominee = { kind: "collective", name: "HTX Mẫu 5", organisationId: "mau-5" } as const;
const draft = aDraft({ seasonId: blocSeason.id, award: "FLAG_PROVINCE", ownerId: "mau-5", nominee });
const { id } = draft;
const context = { kind: "corrected", actor: { kind: "system" }, facts: {} } as const;

let deps: BlocFixture;
beforeEach(async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 5)), aBloc(2, range(6, 9))] });
  await deps.nominations.save({ after: draft, events: [] });
  await setScale(1, [60, 40]);
  await score(55, 30);
  const clusters = [aBloc(1, range(1, 4)), aBloc(2, range(5, 9))];
  await deps.registry.saveEdit({ clusters }, context);
});
afterEach(() => deps.close());

function setScale(bloc: number, maxima: number[]) {
  const criteria = sampleCriteria.map((one, index) => ({ ...one, most: maxima[index]! }));
  const { id: clusterId, allianceId, year } = aBloc(bloc, []);
  return deps.registry.saveScale({ clusterId, allianceId, year, criteria }, context);
}

async function score(first: number, second: number) {
  const fields = { "points-thanh-lap-moi": String(first), "points-cung-co": String(second) };
  const request = deps.request("can-bo-5", routes.nominationScores(id), fields, { id });
  return (await scoreSelf(deps, await withShownScale(deps, request))).status;
}

async function lacksScores() {
  const { gaps } = await loadSubmitObstacles(deps, (await deps.nominations.find(id))!);
  return gaps.some((gap) => gap.kind === "slot" && gap.slot === "score-sheet");
}

it("a unit that moves to a bloc with another scale must score its draft again", async () => {
  await setScale(2, [30, 70]);
  expect(await lacksScores()).toBe(true);
  const { body } = await scoreSelf(deps, deps.request("can-bo-5", "/", undefined, { id }));
  expect(body).toContain("đã khác với lúc ông/bà chấm");
  expect([await score(25, 60), await lacksScores()]).toEqual([303, false]);
});

it("points above the new scale's maximum are not kept from the former scale", async () => {
  await setScale(2, [30, 70]);
  expect([await score(55, 30), await lacksScores()]).toEqual([422, true]);
});

it("the points stand if the new bloc has the same scale", async () => {
  await setScale(2, [60, 40]);
  expect(await lacksScores()).toBe(false);
});

it("the points can still be corrected if the new bloc has no scale", async () => {
  expect([await score(60, 40), await lacksScores()]).toEqual([303, false]);
});
