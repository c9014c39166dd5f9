import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readTable } from "../../../../functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "../../../../functions/adapters/spreadsheets/write-workbook.ts";
import { downloadRegistered } from "../../../../functions/campaigns/registered/download-registered.ts";
import { showRegistered } from "../../../../functions/campaigns/registered/show-registered.ts";
import { readRegistration } from "../../../../functions/campaigns/register/register.rules.ts";
import { listNominations } from "../../../../functions/nominations/list/list-nominations.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { storedWorld, type StoredWorld } from "../../../support/stored-fixture.ts";
import { aCampaign, registering } from "../a-campaign.ts";

let world: StoredWorld;
let campaign: Awaited<ReturnType<typeof aCampaign>>;
beforeEach(async () => {
  world = await storedWorld();
  campaign = await aCampaign(world);
});
afterEach(() => world.close());

const look = async (who: string, query = "") =>
  pageOf(
    await showRegistered(world)(visitBy(signedIn(who), { query: new URLSearchParams(query) })),
  );

describe("registering for a campaign", () => {
  it("is one form and one button, by a mailed link, and counts once", async () => {
    const asked = await campaign.byLink("an-kon-tum");
    expect(asked.buttons).toEqual(["Ký giao ước thi đua"]);
    expect(asked.text).toContain("Cam kết.");
    for (let time = 0; time < 2; time += 1) {
      expect((await campaign.byLink("an-kon-tum", registering)).status).toBe(303);
      world.setNow("2022-01-10T03:00:00.000Z");
    }
    expect(await campaign.pledgeOf("lm-kon-tum")).toMatchObject({
      titles: ["FLAG_VCA"],
      version: 1,
      allianceId: "lm-kon-tum",
      targets: [{ name: "Doanh thu cả năm", unit: "triệu đồng", figure: 2500 }],
      signed: { name: "An kon-tum", position: "Giám đốc", at: "2022-01-10T02:00:00.000Z" },
    });
    expect((await campaign.byLink("an-kon-tum")).text).toContain("2.500 triệu đồng");
    expect(await world.registry.pledgeSums(campaign.year)).toEqual([
      { allianceId: "lm-kon-tum", pledged: 1 },
    ]);
  });

  it("leads a cooperative there from its own page, and lets it change until the last day", async () => {
    const home = async () => pageOf(await listNominations(world)(visitBy(signedIn("hoa"))));
    const there = `/campaigns/${campaign.year.id}/units/htx-po-ko`;
    expect((await home()).links).toContainEqual({ text: "Đăng ký thi đua", href: there });
    await campaign.register("hoa", "htx-po-ko", registering);
    expect((await home()).links).toContainEqual({
      text: "Đã đăng ký thi đua năm 2022: HTX Pô Kô",
      href: there,
    });
    const again = await campaign.register("hoa", "htx-po-ko", undefined, "edit=yes");
    expect(parse(again.html).getElementById("figure-0")?.getAttribute("value")).toBe("2.500");
    await campaign.register("hoa", "htx-po-ko", { ...registering, "figure-0": "3.000,5" });
    world.setNow("2022-02-28T17:00:00.000Z");
    const late = await campaign.register("hoa", "htx-po-ko", { ...registering, "figure-0": "1" });
    expect(late.text).toContain("3.000,5 triệu đồng");
    expect(late.buttons).toEqual([]);
    expect((await campaign.pledgeOf("htx-po-ko"))!.targets[0]!.figure).toBe(3000.5);
  });

  it("queries an ambiguous figure at its field, and signs nothing", async () => {
    const page = await campaign.byLink("an-kon-tum", { ...registering, "figure-0": "1,500" });
    expect(page.status).toBe(422);
    expect(parse(page.html).getElementById("figure-0-error")?.textContent).toContain("“1500”");
    expect(await campaign.pledgeOf("lm-kon-tum")).toBeUndefined();
  });

  it("signs a prefilled form only when its box is ticked", async () => {
    const prefilled = { ...registering, consentAsked: "yes" };
    const page = await campaign.byLink("an-kon-tum", prefilled);
    expect([page.status, page.html]).toEqual([422, expect.stringContaining('value="Giám đốc"')]);
    expect(await campaign.pledgeOf("lm-kon-tum")).toBeUndefined();
    expect((await campaign.byLink("an-kon-tum", { ...prefilled, consent: "yes" })).status).toBe(
      303,
    );
  });

  it("is for the unit's own people", async () => {
    await expect(campaign.register("khac", "htx-po-ko", registering)).rejects.toMatchObject({
      name: "NotFound",
    });
  });

  it("says at its field what is missing, and keeps what was typed", async () => {
    const wrong = { ...registering, titles: "", position: "", "figure-0": "nhiều" };
    const page = await campaign.register("hoa", "htx-po-ko", wrong);
    expect(page.status).toBe(422);
    expect(
      parse(page.html)
        .querySelectorAll("#errors a")
        .map((link) => link.getAttribute("href")),
    ).toEqual(["#titles", "#figure-0", "#position"]);
    expect(page.html).toContain('value="nhiều"');
  });

  it.each([
    ["2.500", 2500],
    ["1.234.567,8", 1_234_567.8],
    ["12,5", 12.5],
    ["12.5", 12.5],
    ["0", 0],
    ["12 tỷ", 12_000],
  ])("reads %s as people write it", (figure, value) => {
    const typed = { titles: ["FLAG_VCA"], position: "Giám đốc" };
    const targets = [{ name: "Doanh thu", unit: "triệu đồng", figure }];
    expect(readRegistration({ ...typed, targets })).toMatchObject({
      registered: { targets: [{ figure: value }] },
    });
  });
});

describe("who has registered", () => {
  it("is shown to a reviewer for the own province, and to the desk for all", async () => {
    await campaign.register("hoa", "htx-po-ko", registering);
    await campaign.byLink("an-gia-lai", registering);
    expect((await look("lan")).text).toContain("HTX Pô Kô");
    expect((await look("binh")).text).not.toContain("HTX Pô Kô");
    await expect(look("binh", "alliance=lm-kon-tum")).rejects.toMatchObject({ name: "NotFound" });
    const all = parse((await look("desk")).html).querySelectorAll("tfoot td");
    expect(all.map((cell) => cell.textContent)).toEqual(["1", "2"]);
    expect((await look("desk", "alliance=lm-kon-tum")).text).toContain("HTX Pô Kô");
    await expect(look("hoa")).rejects.toMatchObject({ name: "Forbidden" });
  });

  it("comes as a spreadsheet, too", async () => {
    await campaign.register("hoa", "htx-po-ko", registering);
    const reply = await downloadRegistered({ ...world, makeWorkbook: writeWorkbook })(
      visitBy(signedIn("lan")),
    );
    const table = readTable(reply.body as Uint8Array);
    expect(JSON.stringify(await table)).toContain("HTX Pô Kô");
  });
});
