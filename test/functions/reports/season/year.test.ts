// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { showSeason } from "#functions/reports/season/show-season.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { buildEarlierYears } from "#test/support/earlier-years.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
const meter = inProcessReadMeter();

beforeEach(async () => {
  deps = await deskFixture(undefined, meter.through);
});
afterEach(() => deps.close());

async function open(search = "") {
  const request = aSignedInRequest(signedInAs("desk"), {
    path: `/desk/season?${search}`,
    query: new URLSearchParams(search),
  });
  return parse(String((await withRequestCache(() => showSeason(deps, request))).body));
}

const listSeasons = async (search = "") => (await open(search)).querySelectorAll(".seasons a").map(({ text }) => text);

const addSeasons = (...seasons: Partial<Season>[]) =>
  deps.importRegistryFile(
    RegistryFile.parse({ seasons: seasons.map((one) => ({ ...sampleRegistry.seasons[1], ...one })) }),
  );

it("reads no more with ten years stored than with two, and stays within the budget", async () => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const measureWith = async (years: number) => {
    const writes = buildEarlierYears(2021, years).map((put) => ({ put }));
    for (const batch of splitIntoBatches(writes, 50)) await table.write(batch);
    const reads = [];
    for (const search of ["", "year=2021", "season=dot-0-nam-2021"])
      reads.push(await meter.measure(() => open(search)));
    return reads;
  };
  const [few, many] = [await measureWith(2), await measureWith(10)];
  const addedSeasons = 8 * 4;
  expect(many.map(({ items }) => items)).toEqual(few.map(({ items }) => items + addedSeasons));
  expect(Math.max(...many.map(({ items }) => items))).toBeLessThan(pageReadBudget.items);
  expect(Math.max(...many.map(({ requests }) => requests))).toBeLessThanOrEqual(pageReadBudget.requests);
  expect((await open("year=2021")).querySelector(".lead")?.text).toBe("280 trong 420 hồ sơ đã được khen thưởng.");
});

it("lists last year's unfinished season in January, beside the one that is saved for later", async () => {
  await deps.nominate(1);
  await addSeasons({ id: "sau", name: "Năm sau", year: 2023, opens: "2023-02-01", closes: "2023-03-01" });
  deps.setNow("2023-01-05T03:00:00.000Z");
  expect(await listSeasons()).toEqual(["Năm sau", "Đột xuất 2022", "Năm 2022"]);
  deps.setNow("2023-02-01T03:00:00.000Z");
  expect(await listSeasons()).toEqual(["Năm sau", "Đột xuất 2022"]);
  expect(await listSeasons("year=2023")).toEqual(["Năm sau"]);
});

it("gives a season its dates or its fullest stage as its state, until it has finished", async () => {
  await deps.nominate(1);
  const readStates = async () => (await open()).querySelectorAll(".seasons .tag").map(({ text }) => text);
  expect(await readStates()).toEqual(["Đang nhận hồ sơ", "Đang nhận hồ sơ"]);
  deps.setNow("2023-01-05T03:00:00.000Z");
  expect(await readStates()).toEqual(["Liên minh HTX tỉnh thẩm định", "1 quá hạn", "Đã xong"]);
});

it("pages through a year of many seasons, and says that its figures are the page's", async () => {
  await addSeasons(
    ...Array.from({ length: 12 }, (_, number) => ({
      id: `dot-${number}`,
      name: `Đợt ${number}`,
      awards: ["MERIT_CHAIR", "MERIT_PM"],
    })),
  );
  const first = await open();
  const next = first.querySelector("a[rel=next]")?.getAttribute("href")?.split("?")[1];
  expect(new Set([...(await listSeasons()), ...(await listSeasons(next))]).size).toBe(14);
  expect(first.querySelector(".lead")?.text).toContain("14 đợt xét");
  expect(first.querySelector(".lead")?.text).toContain("chỉ tính các đợt xét ở trang này");
  expect((await meter.measure(() => open())).requests).toBeLessThanOrEqual(pageReadBudget.requests);
});

it.each(["year=2019", "year=abc", "season=khong-co", "after=%00"])(
  "links the year's other pages at ?%s",
  async (search) => {
    expect(
      (await open(search)).querySelectorAll("main a").map((link) => link.getAttribute("href")?.split("?")[0]),
    ).toEqual(
      expect.arrayContaining(["/sessions", "/decisions", "/campaigns", "/registry/seasons", "/registry/seasons/new"]),
    );
  },
);

it("links a new year before it has a season, so that the desk can prepare it", async () => {
  deps.setNow("2023-01-05T03:00:00.000Z");
  expect((await open()).querySelectorAll("main a").map((link) => link.getAttribute("href"))).toContain(
    "/desk/season?year=2023",
  );
});

it("gives an intake's dates without a bar, which would read as progress", async () => {
  await addSeasons({ id: "sau", name: "Năm sau", year: 2023, opens: "2023-02-01", closes: "2023-02-10" });
  deps.setNow("2023-02-04T03:00:00.000Z");
  const row = (await open("year=2023")).querySelector(".seasons li");
  expect(row?.querySelector(".facts")?.text).toBe("Nhận hồ sơ 01/02 – 10/02/2023");
  expect(row?.querySelector(".bar-chart")).toBeNull();
});

it("folds the provinces without nominations, instead of counting 0/0 for each", async () => {
  await deps.nominate(1);
  const page = await open();
  expect(page.querySelectorAll(".provinces > li")).toHaveLength(1);
  expect(page.querySelector(".provinces + .fold summary")?.text).toMatch(/^\d+ tỉnh, thành phố chưa có hồ sơ/u);
  expect(page.text).not.toContain("0/0");
});

it("gives a season's next deadline, and neither a missed nor a later one", async () => {
  for (const [index, day] of ["2022-12-26", "2023-01-04", "2023-01-09"].entries()) {
    deps.setNow(`${day}T03:00:00.000Z`);
    await deps.nominate(index + 1);
  }
  expect((await open()).querySelector(".seasons li")?.text).toContain("Hạn xử lý gần nhất 11/01/2023");
});
