// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { admitLate } from "#functions/campaigns/late/admit-late.handler.ts";
import { launchCampaign } from "#functions/campaigns/launch/launch-campaign.handler.ts";
import { listPledgeInvitees } from "#functions/campaigns/pledge-invitations.ts";
import { registerUnit } from "#functions/campaigns/register/register-unit.handler.ts";
import { buildRegistrationsWorkbook } from "#functions/campaigns/register/registered-workbook.rules.ts";
import { showRegistered } from "#functions/campaigns/register/show-registered.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { registryWithoutClusters, visitNational, visitProvince } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registrationForm } from "./campaign-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture(registryWithoutClusters);
  deps.setNow("2022-01-10T02:00:00.000Z");
});
afterEach(() => deps.close());

const launchForm = { campaign: "phong-trao", year: "2022", until: "2022-02-28", pledge: "Cam kết." };
const launch = async (fields = {}) => {
  await launchCampaign(deps, visitProvince("admin", { form: { ...launchForm, ...fields } }));
  return (await deps.registry.listCampaignYears())[0]!;
};
const paperForm = { ...registrationForm, titles: "FLAG_PROVINCE", signer: "A Blong" };

describe("registration on a system that serves one province", () => {
  it("opens without a cluster or bloc, and emails each of its officers once", async () => {
    const elsewhere = { role: "officer", organisationId: "htx-gia-lai", personId: "binh", from: "2020-01-01" };
    const secondUnit = { ...elsewhere, organisationId: "htx-kon-tum", personId: "khac" };
    await deps.importRegistryFile(RegistryFile.parse({ roles: [elsewhere, secondUnit] }));
    const year = await launch();
    await launch({ until: "2022-03-15" });
    expect(deps.mails.map(({ to }) => to.personId).toSorted()).toEqual(["hoa", "khac"]);
    const { text } = deps.mails.find(({ to }) => to.personId === "hoa")!;
    expect(text).toContain(`/campaigns/${year.id}/units/htx-po-ko`);
    expect(text).toContain("Liên minh HTX tỉnh Kon Tum đã mở");
    expect(await listPledgeInvitees(deps, year)).toEqual([]);
  });

  it("still needs a cluster on the national system", async () => {
    const reply = await withoutWrites(deps, () => launchCampaign(deps, visitNational("admin", { form: launchForm })));
    expect(reply.status).toBe(422);
  });
});

describe("a paper pledge", () => {
  const setUp = async (unit: string) => {
    const year = await launch();
    const params = { campaign: year.id, unit };
    return {
      year,
      params,
      register: async (who: string, form?: Record<string, string>) =>
        parsePage(await registerUnit(deps, visitProvince(who, { params, form }))),
      findPledge: async () => (await deps.registry.findPledges(year, [unit]))[0],
    };
  };

  it("is entered from the unit's page, and names its signer and who entered it", async () => {
    const { year, register, findPledge } = await setUp("htx-kon-tum");
    const unitPage = await editOrganisation(deps, visitProvince("lan", { params: { organisation: "htx-kon-tum" } }));
    expect(parsePage(unitPage).links.map(({ href }) => href)).toContain(`/campaigns/${year.id}/units/htx-kon-tum`);
    expect((await register("lan", { ...paperForm, signer: "" })).status).toBe(422);
    expect((await register("lan", paperForm)).status).toBe(303);
    const pledge = (await findPledge())!;
    expect(pledge).toMatchObject({ titles: ["FLAG_PROVINCE"], signed: { name: "A Blong" }, enteredBy: "Y Lan" });
    expect((await register("lan")).text).toContain("Người nhập từ bản giấy Y Lan");
    expect(parsePage(await showRegistered(deps, visitProvince("lan"))).text).toContain("bản giấy: Y Lan");
    const { sheets } = buildRegistrationsWorkbook(year, [{ alliance: "", pledges: [pledge] }], "vi");
    expect(sheets[0]?.rows[0]?.at(-1)).toBe("Y Lan");
    expect(getAward("FLAG_PROVINCE").pledged).toBe(false);
  });

  it("is replaced by an officer's, which the reviewer cannot overwrite", async () => {
    const { register, findPledge } = await setUp("htx-po-ko");
    await register("lan", paperForm);
    expect((await register("hoa", registrationForm)).status).toBe(303);
    expect(await findPledge()).toMatchObject({ signed: { name: "Y Hoa" } });
    expect(await findPledge()).not.toHaveProperty("enteredBy");
    const refused = await withoutWrites(deps, () => register("lan", paperForm));
    expect([refused.status, refused.text]).toEqual([409, expect.stringContaining("chỉ cán bộ của đơn vị sửa được")]);
  });

  it("needs a late admission after the deadline, which finds a unit without an officer", async () => {
    const { year, register } = await setUp("htx-kon-tum");
    deps.setNow("2022-03-10T02:00:00.000Z");
    expect((await withoutWrites(deps, () => register("lan", paperForm))).status).toBe(409);
    const form = { q: "htx kon-tum", unit: "htx-kon-tum", reason: "Giấy đến muộn" };
    expect((await admitLate(deps, visitProvince("admin", { params: { campaign: year.id }, form }))).status).toBe(303);
    expect((await register("lan", paperForm)).status).toBe(303);
  });

  it("sends the reviewer to the administrator after the deadline, and not to her own office", async () => {
    const { register } = await setUp("htx-kon-tum");
    deps.setNow("2022-03-10T02:00:00.000Z");
    for (const { text } of [await register("lan"), parsePage(await showRegistered(deps, visitProvince("lan")))])
      expect(text).toMatch(/người quản trị cho (đơn vị )?đăng ký muộn/u);
  });

  it.each([
    ["on the national system", visitNational, "lan", "htx-kon-tum"],
    ["from another province's reviewer", visitProvince, "binh", "htx-kon-tum"],
    ["for another province's unit", visitProvince, "binh", "htx-gia-lai"],
    ["for the alliance itself", visitProvince, "lan", "lm-kon-tum"],
  ])("is refused %s", async (_case, visit, who, unit) => {
    const { params } = await setUp(unit);
    const posted = withoutWrites(deps, () => registerUnit(deps, visit(who, { params, form: paperForm })));
    await expect(posted).rejects.toMatchObject({ name: "NotFound" });
  });
});

describe("a province's list of pledges", () => {
  const show = async (query = "", who = "lan") =>
    parse(parsePage(await showRegistered(deps, visitProvince(who, { query }))).html);
  const listUnpledged = async (...visit: Parameters<typeof show>) =>
    (await show(...visit)).querySelectorAll("#unpledged ~ ul a").map((link) => link.getAttribute("href"));

  it("promises no more units on a page that may hold none", async () => {
    const unit = { kind: "cooperative", province: "Kon Tum", from: "2010-01-01", until: "2020-01-01" };
    const ended = Array.from({ length: 101 }, (_, index) => ({ ...unit, id: `htx-z${index}`, name: `HTX Z${index}` }));
    await deps.importRegistryFile(RegistryFile.parse({ organisations: ended }));
    await launch();
    expect((await show()).querySelector("#unpledged ~ nav")?.text).toContain("Danh sách có thể còn tiếp.");
  });

  it("links each active unit without a pledge to its paper form", async () => {
    const ended = {
      id: "htx-cu",
      name: "HTX Cũ",
      kind: "cooperative",
      province: "Kon Tum",
      from: "2010-01-01",
      until: "2020-01-01",
    };
    await deps.importRegistryFile(RegistryFile.parse({ organisations: [ended] }));
    const year = await launch();
    await registerUnit(
      deps,
      visitProvince("lan", { params: { campaign: year.id, unit: "htx-khac" }, form: paperForm }),
    );
    const units = ["htx-kon-tum", "htx-po-ko"];
    expect(await listUnpledged()).toEqual(units.map((id) => `/campaigns/${year.id}/units/${id}`));
    expect(await listUnpledged("alliance=lm-kon-tum", "admin")).toEqual(
      units.map((id) => `/registry/organisations/${id}`),
    );
  });

  it("leads the administrator to the served alliance, which is in no cluster", async () => {
    const year = await launch();
    const links = (await show("", "admin")).querySelectorAll("table a").map((link) => link.getAttribute("href"));
    expect(links).toEqual([`/campaigns?year=${year.id}&alliance=lm-kon-tum`]);
  });

  it.each([
    ["2021-06-30", false],
    ["2022-01-31", true],
  ])("lists a predecessor that ended on %s: %s", async (until, isListed) => {
    const organisations = registryWithoutClusters.organisations.flatMap((one) => {
      if (one.id === "lm-gia-lai") return { ...one, until, mergedInto: "lm-kon-tum" };
      return one.id === "lm-kon-tum" ? { ...one, predecessors: ["lm-gia-lai"] } : [];
    });
    await deps.importRegistryFile(RegistryFile.parse({ organisations }));
    await launch();
    expect((await show()).text.includes("Gia Lai")).toBe(isListed);
    expect((await show("alliance=lm-gia-lai")).text).toContain("Gia Lai");
  });
});
