// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { htmlReply } from "#functions/platform/reply.ts";
import { ForecastPage } from "#functions/reports/season/forecast.page.tsx";
import { showForecast } from "#functions/reports/season/show-forecast.ts";
import { showSeason } from "#functions/reports/season/show-season.handler.ts";
import { toHeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aViewer, aSignedInRequest } from "#test/support/a-request.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;

beforeEach(async () => {
  deps = await deskFixture();
  for (const number of [1, 2, 3]) await deps.nominate(number); // On Monday 10/10/2022.
});
afterEach(() => deps.close());

const openPicture = async (query = "", role: RoleName = "desk") =>
  parse(String((await showSeason(deps, aSignedInRequest(aViewer(role), { query: new URLSearchParams(query) }))).body));
const readPiles = async (query = "") =>
  (await openPicture(query)).querySelectorAll(".pipeline li").map(({ text }) => text);

it("shows the nominations per stage, and the late ones, without waiting for a sweep", async () => {
  expect(await readPiles()).toEqual(["3 Tỉnh thẩm định"]);
  expect(await readPiles("year=2021")).toEqual([]);
  deps.setNow("2022-10-19T03:00:00.000Z");
  expect(await readPiles()).toEqual(["3 Tỉnh thẩm định 3 quá hạn"]);
});

it("keeps the counters when a sweep takes several runs", async () => {
  const stands = await deps.nomination(1);
  for (let number = 4; number <= 450; number += 1) {
    const one = { ...stands, id: anId("n", number), eventCount: 0 };
    await deps.nominations.save({ after: one, events: [] });
  }
  let seconds = 0;
  const clock = { now: () => addSeconds("2022-10-10T04:00:00.000Z", (seconds += 1)) };
  const total = async () => (await deps.nominations.countOpen()).reduce((sum, { count }) => sum + count, 0);
  await sweepDeadlines({ ...deps, clock });
  expect(await total()).toBe(450);
  for (let run = 0; run < 2; run += 1) await sweepDeadlines({ ...deps, clock });
  expect(await total()).toBe(450);
});

it("links the desk from a reviewer forecast to be late to that reviewer's dossiers", async () => {
  const place = {
    awaited: "province-review",
    placeId: "lm-kon-tum",
    count: 5,
    expected: 4,
  } as const;
  const day = { due: "2022-10-20", count: 5, expected: 4, low: 3, high: 5, places: [place] };
  const renderAs = async (role: RoleName) => {
    const { pageContext } = aSignedInRequest(aViewer(role));
    const nameOf = () => ({ name: "Liên minh HTX tỉnh Kon Tum", people: ["Y Lan"] });
    return String(
      (await htmlReply(pageContext, ForecastPage, { late: [day], silentVotes: [], today: "2022-10-10", nameOf })).body,
    );
  };
  expect(await renderAs("desk")).toContain('href="/desk?name=Y+Lan"');
  expect(await renderAs("chairman")).toContain("Y Lan");
  expect(await renderAs("chairman")).not.toContain("/desk?");
});

it("calls a dossier overdue, and not probably late, once its day has passed", async () => {
  const { pageContext } = aSignedInRequest(aViewer("desk"));
  const late = [{ due: "2022-10-01", count: 1, expected: 1, low: 1, high: 1, places: [] }];
  const page = String(
    (await htmlReply(pageContext, ForecastPage, { late, silentVotes: [], today: "2022-10-10" })).body,
  );
  expect(page).toContain("1 hồ sơ đã quá hạn.");
  expect(page).not.toContain("có thể sẽ trễ");
  // A phone prints the column's title before each cell that is not empty.
  expect(
    parse(page)
      .querySelectorAll("td")
      .map((cell) => cell.innerHTML),
  ).toEqual(["1", "", "", ""]);
});

it("stops calling dossiers overdue in the forecast once their vote has opened", async () => {
  const now = "2022-10-19T03:00:00.000Z";
  deps.setNow(now);
  const session = aSession();
  const [stored] = await deps.nominations.countOpen();
  const count = {
    ...stored!,
    awaited: "cluster-vote",
    seasonId: session.seasonId,
    clusterId: session.clusterId,
  } as const;
  const history = [{ stage: "cluster-vote", advanced: 20, late: 0, returned: 0, rejected: 0, "not-chosen": 0 }];
  const reportSums = { ...deps.reportSums, listStageSums: () => Promise.resolve(history) };
  const { pageContext } = aSignedInRequest(aViewer("desk"));
  const forecastWith = async (sessions: (typeof session)[]) => {
    const held = toHeldCount(count, { sessions, decisions: [], now });
    return (await showForecast({ ...deps, reportSums }, pageContext, { season: undefined, year: 2022 }, [held])).body;
  };

  expect(await forecastWith([])).toContain("3 hồ sơ đã quá hạn");
  expect(await forecastWith([session])).not.toContain("đã quá hạn");
});
