import { afterEach, beforeEach, expect, it } from "vitest";
import { sweepDeadlines } from "../../../../functions/desk/sweep/sweep-deadlines.ts";
import { after } from "../../../../schemas/values/dates.ts";
import { show } from "../../../../functions/platform/reply.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { SeasonPage } from "../../../../functions/reports/season/season.page.tsx";
import { showSeason } from "../../../../functions/reports/season/show-season.ts";
import type { RoleName } from "../../../../schemas/registry.ts";
import { aViewer, reviewVisit, visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;

beforeEach(async () => {
  world = await deskWorld();
  for (const number of [1, 2, 3]) await world.nominate(number); // On Monday 10/10/2022.
});
afterEach(() => world.close());

const sweepAt = (now: string) => {
  world.setNow(now);
  return sweepDeadlines(world)();
};
const viewer = async () => ({
  ...aViewer(),
  seats: await world.registry.seatsOf("desk", "2022-10-10"),
});
const cells = async (stage: string, query = "") => {
  const visit = visitBy(await viewer(), { query: new URLSearchParams(query) });
  const page = String((await showSeason(world)(visit)).body);
  const row = page.split("</tr>").find((one) => one.includes(`<th scope="row">${stage}</th>`));
  return [...(row ?? "").matchAll(/<td[^>]*class="number"[^>]*>(\d*)<\/td>/g)].map(([, one]) =>
    Number(one),
  );
};

it("shows how many stand in a stage and how old they are, as the last sweep counted them", async () => {
  await sweepAt("2022-10-11T03:00:00.000Z");
  expect(await cells("Liên minh HTX tỉnh thẩm định")).toEqual([3, 3, 0, 0, 0]);
  expect(await cells("Liên minh HTX tỉnh thẩm định", "season=nam-2022")).toEqual([0, 0, 0, 0, 0]);
  await reviewDossier(world)(reviewVisit(world.tokens("lan")[0]!, { answer: "approve" }));
  await sweepAt("2022-10-19T03:00:00.000Z");
  expect((await cells("Liên minh HTX tỉnh thẩm định")).slice(1)).toContain(3);
});

it("counts on where a look at all of them took more than one run", async () => {
  const stands = await world.nomination(1);
  for (let number = 4; number <= 450; number += 1) {
    const one = { ...stands, id: anId("n", number), eventCount: 0 };
    await world.nominations.save({ after: one, events: [] });
  }
  let seconds = 0;
  const clock = { now: () => after("2022-10-10T04:00:00.000Z", (seconds += 1)) };
  const total = async () =>
    (await world.standings.waiting()).waiting.reduce((sum, { count }) => sum + count, 0);
  await sweepDeadlines({ ...world, clock })();
  expect(await total()).toBe(0);
  for (let run = 0; run < 2; run += 1) await sweepDeadlines({ ...world, clock })();
  expect(await total()).toBe(450);
});

it("leads the desk from whoever will be late to what lies there", async () => {
  const place = {
    awaited: "province-review",
    placeId: "lm-kon-tum",
    count: 5,
    expected: 4,
  } as const;
  const day = { due: "2022-10-20", count: 5, expected: 4, least: 3, most: 5, places: [place] };
  const seen = async (role: RoleName) => {
    const { frame } = visitBy(aViewer(role));
    const nameOf = () => ({ name: "Liên minh HTX tỉnh Kon Tum", people: ["Y Lan"] });
    const rest = { at: undefined, seasons: [], season: "", stands: [] };
    return String((await show(SeasonPage({ frame, late: [day], nameOf, ...rest }))).body);
  };
  expect(await seen("desk")).toContain('href="/desk?name=Y+Lan"');
  expect(await seen("chairman")).toContain("Y Lan");
  expect(await seen("chairman")).not.toContain("/desk?");
});

it("leads the desk to what has stalled, and nobody else", async () => {
  const seen = async (role: RoleName) => {
    const visit = visitBy(aViewer(role));
    return String((await showSeason(world)(visit)).body);
  };
  expect(await seen("desk")).toContain('href="/desk"');
  expect(await seen("chairman")).not.toContain('href="/desk"');
});

it("is for those who read reports", async () => {
  await expect(showSeason(world)(visitBy(aViewer("officer")))).rejects.toMatchObject({
    name: "Forbidden",
  });
});
