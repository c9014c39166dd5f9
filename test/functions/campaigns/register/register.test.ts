// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { downloadRegistered } from "#functions/campaigns/register/download-registered.handler.ts";
import { parsePledgeForm } from "#functions/campaigns/register/register.rules.ts";
import { showRegistered } from "#functions/campaigns/register/show-registered.handler.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";
import { setUpCampaign, registrationForm } from "../campaign-fixture.ts";

let deps: StoredFixture;
let campaign: Awaited<ReturnType<typeof setUpCampaign>>;
beforeEach(async () => {
  deps = await storedFixture();
  campaign = await setUpCampaign(deps);
});
afterEach(() => deps.close());

const showList = async (who: string, query = "") =>
  parsePage(await showRegistered(deps, aSignedInRequest(signedInAs(who), { query: new URLSearchParams(query) })));

describe("registering for a campaign", () => {
  it("registers through an emailed link with a single form, and counts a resubmission once", async () => {
    const formPage = await campaign.byLink("an-kon-tum");
    expect(formPage.buttons).toEqual(["Ký giao ước thi đua"]);
    expect(formPage.text).toContain("Cam kết.");
    for (let time = 0; time < 2; time += 1) {
      expect((await campaign.byLink("an-kon-tum", registrationForm)).status).toBe(303);
      deps.setNow("2022-01-10T03:00:00.000Z");
    }
    expect(await campaign.findPledge("lm-kon-tum")).toMatchObject({
      titles: ["FLAG_VCA"],
      version: 1,
      allianceId: "lm-kon-tum",
      targets: [{ name: "Doanh thu cả năm", unit: "triệu đồng", figure: 2500 }],
      signed: { name: "An kon-tum", position: "Giám đốc", at: "2022-01-10T02:00:00.000Z" },
    });
    expect((await campaign.byLink("an-kon-tum")).text).toContain("2.500 triệu đồng");
    expect(await deps.registry.listPledgeSums(campaign.year)).toEqual([{ allianceId: "lm-kon-tum", pledged: 1 }]);
  });

  it("refuses a post that a wrong encoding damaged", async () => {
    const page = await campaign.byLink("an-kon-tum", { ...registrationForm, position: "Giám ??c" });
    expect([page.status, page.text]).toEqual([422, expect.stringContaining("bị hỏng do bảng mã")]);
  });

  it("counts an unsigned pledge among what needs the officer's attention", async () => {
    const lead = async () => parsePage(await listNominations(deps, aSignedInRequest(signedInAs("hoa")))).text;
    expect(await lead()).toContain("Có 1 việc cần ông/bà làm tiếp.");
    await campaign.register("hoa", "htx-po-ko", registrationForm);
    expect(await lead()).toContain("Không có hồ sơ nào cần ông/bà làm");
  });

  it("links a cooperative to the form from its home page, and allows changes until the deadline", async () => {
    const home = async () => parsePage(await listNominations(deps, aSignedInRequest(signedInAs("hoa"))));
    const registrationPath = `/campaigns/${campaign.year.id}/units/htx-po-ko`;
    expect((await home()).links).toContainEqual({
      text: "Đăng ký thi đua",
      href: registrationPath,
    });
    await campaign.register("hoa", "htx-po-ko", registrationForm);
    expect((await home()).links).toContainEqual({
      text: "Đã đăng ký thi đua năm 2022: HTX Pô Kô",
      href: registrationPath,
    });
    const again = await campaign.register("hoa", "htx-po-ko", undefined, "edit=yes");
    expect(parse(again.html).getElementById("figure-0")?.getAttribute("value")).toBe("2.500");
    await campaign.register("hoa", "htx-po-ko", { ...registrationForm, "figure-0": "3.000,5" });
    deps.setNow("2022-02-28T17:00:00.000Z");
    const late = await campaign.register("hoa", "htx-po-ko", {
      ...registrationForm,
      "figure-0": "4.321",
    });
    expect([late.status, late.text]).toEqual([409, expect.stringContaining("4.321")]);
    expect((await campaign.register("hoa", "htx-po-ko", { ...registrationForm, "figure-0": "3.000,5" })).status).toBe(
      303,
    );
    const signed = await campaign.register("hoa", "htx-po-ko");
    expect(signed.text).toContain("3.000,5 triệu đồng");
    expect(signed.buttons).toEqual([]);
    expect((await campaign.findPledge("htx-po-ko"))!.targets[0]!.figure).toBe(3000.5);
  });

  it("shows a field error for an ambiguous figure and signs nothing", async () => {
    const page = await campaign.byLink("an-kon-tum", { ...registrationForm, "figure-0": "1,500" });
    expect(page.status).toBe(422);
    expect(parse(page.html).getElementById("figure-0-error")?.textContent).toContain("“1500”");
    expect(await campaign.findPledge("lm-kon-tum")).toBeUndefined();
  });

  it("signs a prefilled form only when the consent box is ticked", async () => {
    const prefilled = { ...registrationForm, consentAsked: "yes" };
    const page = await campaign.byLink("an-kon-tum", prefilled);
    expect([page.status, page.html]).toEqual([422, expect.stringContaining('value="Giám đốc"')]);
    expect(await campaign.findPledge("lm-kon-tum")).toBeUndefined();
    expect((await campaign.byLink("an-kon-tum", { ...prefilled, consent: "yes" })).status).toBe(303);
  });

  it("is hidden from users of other units", async () => {
    await expect(campaign.register("khac", "htx-po-ko", registrationForm)).rejects.toMatchObject({
      name: "NotFound",
    });
  });

  it("shows field errors for missing values and preserves the form input", async () => {
    const wrong = { ...registrationForm, titles: "", position: "", "figure-0": "nhiều" };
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
  ])("parses the figure %s", (figure, value) => {
    const posted = new URLSearchParams({ ...registrationForm, "figure-0": figure });
    const { own } = parsePledgeForm(
      "vi",
      { titles: ["FLAG_VCA"], predefined: [], isOnPaper: false },
      undefined,
      posted,
    );
    expect(own.values).toMatchObject({ "figure-0": value });
  });
});

describe("the list of registered units", () => {
  it("shows reviewers their own province and the desk all provinces", async () => {
    await campaign.register("hoa", "htx-po-ko", registrationForm);
    await campaign.byLink("an-gia-lai", registrationForm);
    expect((await showList("lan")).text).toContain("HTX Pô Kô");
    expect((await showList("binh")).text).not.toContain("HTX Pô Kô");
    await expect(showList("binh", "alliance=lm-kon-tum")).rejects.toMatchObject({
      name: "NotFound",
    });
    const all = parse((await showList("desk")).html).querySelectorAll("tfoot td");
    expect(all.map((cell) => cell.textContent)).toEqual(["1", "2"]);
    expect((await showList("desk", "alliance=lm-kon-tum")).text).toContain("HTX Pô Kô");
    await expect(showList("hoa")).rejects.toMatchObject({ name: "Forbidden" });
  });

  it("can be downloaded as a spreadsheet", async () => {
    await campaign.register("hoa", "htx-po-ko", registrationForm);
    const reply = await downloadRegistered(
      { ...deps, makeWorkbook: writeWorkbook },
      aSignedInRequest(signedInAs("lan")),
    );
    const table = readSpreadsheet(reply.body as Uint8Array);
    expect(JSON.stringify(await table)).toContain("HTX Pô Kô");
  });
});
