// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { correctScore } from "#functions/nominations/scores/correction/correct-score.handler.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { sampleCriteria } from "./scale-fixture.ts";

let deps: BlocFixture;
const id = anId("n", 1);
const reason = "Gõ nhầm hai chữ số";

/** The criteria have at most 60 and 40 points, and were given 45 and 30. */
beforeEach(async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 6))], seats: [["reviewer", "lm-kon-tum", "hai"]] });
  const before = await deps.nominate(1, 75);
  const lines = sampleCriteria.map((criterion, index) => ({
    criterion,
    self: { points: 40, reached: "", evidence: "" },
    appraised: { points: index === 0 ? 45 : 30, reason: "Theo sổ" },
  }));
  await deps.nominations.save({
    before,
    after: { ...before, scoreSheet: { at: deps.clock.now(), lines } },
    events: [],
  });
});
afterEach(() => deps.close());

async function request(who: string, fields?: Record<string, string>) {
  const form = fields && { seen: String((await deps.findNomination(1)).eventCount), ...fields };
  return parsePage(await correctScore(deps, deps.request(who, `/nominations/${id}/correct-score`, form, { id })));
}
const correct = (first: string, second: string) =>
  request("lan", { act: "correct", "points-thanh-lap-moi": first, "points-cung-co": second, reason });
const confirm = (score: string) => request("hai", { act: "confirm", score });

async function readPoints() {
  const { appraisedScore, scoreSheet } = await deps.findNomination(1);
  return [appraisedScore, ...scoreSheet!.lines.map(({ appraised }) => appraised?.points)];
}

it("offers the recorded points, and changes a criterion once a second person types the total", async () => {
  expect((await request("lan")).hidden("points-thanh-lap-moi")).toBe("45");
  await correct("54,5", "30");
  expect((await request("hai")).text).toMatch(/Thành lập mới\s*từ 45 thành 54,5 điểm/u);
  expect((await confirm("75")).status).toBe(422);
  expect(await readPoints()).toEqual([75, 45, 30]);

  await confirm("84,5");
  expect(await readPoints()).toEqual([84.5, 54.5, 30]);
  expect((await deps.findNomination(1)).scoreSheet?.lines.map(({ appraised }) => appraised?.reason)).toEqual([
    reason,
    "Theo sổ",
  ]);
  expect((await deps.nominations.listEvents(id)).at(-1)?.facts.changedPoints).toBe(
    "Thành lập mới: từ 45 thành 54,5 điểm",
  );
});

it.each([
  ["leaves the total as it is", "35", "40", "75", [75, 35, 40]],
  ["gives a total below ten", "5,5", "3", "8,5", [8.5, 5.5, 3]],
])("takes a correction that %s", async (_case, first, second, total, expected) => {
  await correct(first, second);
  await confirm(total);
  expect(await readPoints()).toEqual(expected);
});

it.each([
  ["45", "30"],
  ["61", "30"],
  ["45,3", "30"],
  ["", "31"],
])("refuses the points %s and %s", async (first, second) => {
  expect((await withoutWrites(deps, () => correct(first, second))).status).toBe(422);
});

it("tells a repeat from other points with the same total", async () => {
  await correct("54", "30");
  const statuses = await withoutWrites(deps, async () => [await correct("54", "30"), await correct("50", "34")]);
  expect(statuses.map(({ status }) => status)).toEqual([303, 409]);
});
