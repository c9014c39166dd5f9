import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { launchCampaign } from "../../../../functions/campaigns/launch/launch-campaign.ts";
import { showRegistered } from "../../../../functions/campaigns/registered/show-registered.ts";
import { showRegistry } from "../../../../functions/registry/show/show-registry.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { storedWorld, type StoredWorld } from "../../../support/stored-fixture.ts";

let world: StoredWorld;
beforeEach(async () => {
  world = await storedWorld();
  world.setNow("2022-01-10T02:00:00.000Z");
});
afterEach(() => world.close());

const launch = async (fields?: Readonly<Record<string, string>>, who = "desk") =>
  pageOf(
    await launchCampaign(world)(
      visitBy(signedIn(who), {
        method: fields ? "POST" : "GET",
        path: "/campaigns/new",
        form: new URLSearchParams(fields),
      }),
    ),
  );
const offered = async () => {
  const page = await launch();
  const year = page.labelled("Năm thi đua")?.getAttribute("value") ?? "";
  const until = page.labelled("Đăng ký đến hết ngày")?.getAttribute("value") ?? "";
  return { campaign: "phong-trao", year, until, pledge: page.labelled("Giao ước")!.textContent };
};

describe("opening the registration of a campaign", () => {
  it("asks each alliance of the year's clusters once, however often the form is sent", async () => {
    const form = await offered();
    expect(form).toMatchObject({ year: "2022", until: "2022-02-28" });
    expect(form.pledge).toContain("cam kết");
    const sent = [await launch(form), await launch(form)];
    expect(sent.map(({ status }) => status)).toEqual([303, 303]);
    const [year, ...more] = await world.registry.campaignYears();
    expect(more).toEqual([]);
    expect(year).toMatchObject({ campaignId: "phong-trao", year: 2022, until: "2022-02-28" });
    expect(world.mailedTokens("pledge")).toHaveLength(5);
    expect(world.mails.map(({ to }) => to.personId).toSorted()).toEqual(
      ["dak-lak", "dak-nong", "gia-lai", "kon-tum", "lam-dong"].map((id) => `an-${id}`),
    );
    const looked = await showRegistered(world)(visitBy(signedIn("desk")));
    expect(pageOf(looked).text).toContain("Đang nhận đăng ký đến hết thứ Hai, 28/02/2022");
  });

  it("says at its field what does not fit, and opens nothing", async () => {
    const form = await offered();
    const cases = [
      [{ year: "2023", until: "2023-02-28" }, "chưa có cụm thi đua"],
      [{ until: "2022-01-09" }, "từ hôm nay"],
      [{ until: "2023-01-01" }, "đến hết năm thi đua"],
      [{ pledge: " " }, "Ghi lời giao ước"],
      [{ campaign: "new" }, "Ghi tên phong trào"],
    ] as const;
    for (const [over, said] of cases) {
      const page = await launch({ ...form, ...over });
      expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining(said)]);
    }
    const early = await launch({ ...form, year: "2023", until: "2023-02-28" });
    const toClusters = "/registry?year=2023#clusters";
    expect(early.links.map(({ href }) => href)).toContain(toClusters);
    const registry = pageOf(await showRegistry(world)(visitBy(signedIn("desk"))));
    expect(registry.links.map(({ href }) => href)).toContain(toClusters);
    expect(await world.registry.campaignYears()).toEqual([]);
    expect(world.mails).toEqual([]);
    await launch(form);
    for (const over of [{ until: "2022-02-27" }, { pledge: "Lời khác." }])
      expect((await launch({ ...form, ...over })).alerts.join()).toContain("Chỉ gia hạn được");
  });

  it("can be prolonged, which tells those who have not signed", async () => {
    const form = await offered();
    await launch(form);
    world.setNow("2022-03-02T02:00:00.000Z");
    const longer = { ...form, until: "2022-03-31" };
    expect([await launch(longer), await launch(longer)].map(({ status }) => status)).toEqual([
      303, 303,
    ]);
    expect(await world.registry.campaignYears()).toMatchObject([{ until: "2022-03-31" }]);
    expect(world.mails.map(({ subject }) => subject.startsWith("Nhắc"))).toEqual([
      false,
      false,
      false,
      false,
      false,
      true,
      true,
      true,
      true,
      true,
    ]);
  });

  it("is for the desk and administrators", async () => {
    await expect(launch(undefined, "lan")).rejects.toMatchObject({ name: "Forbidden" });
  });
});
