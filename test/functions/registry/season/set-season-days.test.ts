import { afterAll, beforeAll, expect, it } from "vitest";
import { setSeasonDays } from "../../../../functions/registry/season/set-season-days.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
beforeAll(async () => {
  world = await storedWorld();
  world.setNow("2022-10-10T03:00:00.000Z");
});
afterAll(() => world.close());

const days = async (fields?: Record<string, string>, who = "desk", season = "nam-2022") =>
  pageOf(
    await setSeasonDays(world)(
      visitBy(signedIn(who), {
        method: fields ? "POST" : "GET",
        params: { season },
        form: new URLSearchParams(fields),
      }),
    ),
  );

it("a season gets more time with a reason, and its campaign goes on as long", async () => {
  expect((await days()).labelled("Nhận hồ sơ từ ngày"), "it has begun").toBeUndefined();
  const longer = { opens: "2022-11-01", closes: "2026-01-15", reason: "Các tỉnh đề nghị" };
  // The same form may come twice.
  expect([(await days(longer)).status, (await days(longer)).status]).toEqual([303, 303]);
  expect(await world.registry.season("nam-2022")).toMatchObject({
    opens: "2022-01-01",
    closes: "2026-01-15",
  });
  expect(await world.registry.campaign("phong-trao")).toMatchObject({ until: "2026-01-15" });
  const log = await world.seatChanges.log();
  const told = log.filter(({ facts }) => facts["season"] === "nam-2022");
  expect(told).toMatchObject([{ kind: "corrected", facts: { reason: "Các tỉnh đề nghị" } }]);
});

it("its nominees are published for as long as the desk says, also when it takes no more", async () => {
  const [season] = await world.registry.seasons();
  const over = { ...season!, id: "het-han", opens: "2022-01-01", closes: "2022-09-30" };
  const word = { kind: "added", actor: { kind: "system" }, facts: {} } as const;
  await world.registry.keep({ seasons: [over] }, word);
  const shown = { closes: "2022-09-30", reason: "Theo nghị định" };
  const wrong = await days({ ...shown, published: "mười" }, "desk", over.id);
  expect([wrong.status, wrong.alerts.join()]).toEqual([422, expect.stringContaining("1 đến 30")]);
  expect((await days({ ...shown, published: "10" }, "desk", over.id)).status).toBe(303);
  expect(await world.registry.season(over.id)).toMatchObject({ daysPublished: 10 });
  expect((await days({ ...shown, published: "" }, "desk", over.id)).status).toBe(303);
  expect((await world.registry.season(over.id))?.daysPublished).toBeUndefined();
});

it("one that took nominations before its year began gets more time as well", async () => {
  const [season] = await world.registry.seasons();
  const early = { ...season!, id: "som", year: 2023, opens: "2022-10-01", closes: "2022-12-31" };
  const word = { kind: "added", actor: { kind: "system" }, facts: {} } as const;
  await world.registry.keep({ seasons: [early] }, word);
  const longer = { closes: "2023-01-31", reason: "Gia hạn" };
  expect((await days(longer, "desk", "som")).status).toBe(303);
});

it("says at its field what does not fit, and is the desk's", async () => {
  const page = await days({ closes: "2022-10-09", reason: "" });
  expect(page.status).toBe(422);
  expect(page.alerts.join()).toContain("từ hôm nay trở đi");
  expect(page.alerts.join()).toContain("Ghi lý do");
  await expect(days(undefined, "lan")).rejects.toMatchObject({ name: "Forbidden" });
  await expect(days(undefined, "desk", "khong-co")).rejects.toMatchObject({ name: "NotFound" });
});
