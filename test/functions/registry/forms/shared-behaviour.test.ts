// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { launchCampaign } from "#functions/campaigns/launch/launch-campaign.handler.ts";
import { registerUnit } from "#functions/campaigns/register/register-unit.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { joinForm, toJoinRequest } from "#functions/registry/join/join.rules.ts";
import { mergeAlliances } from "#functions/registry/merge/merge-alliances.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { enterRegulation } from "#functions/registry/vote-regulations/enter-regulation.handler.ts";
import { serveSeasonEdit } from "#functions/seasons/edit/serve-season-edit.ts";
import { openSeason } from "#functions/seasons/open-season.handler.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { setUpCampaign } from "#test/functions/campaigns/campaign-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { fillServedForm } from "#test/support/served-form.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

type Handler = (deps: StoredFixture, request: SignedInRequest) => Promise<Reply>;
type Changes = Parameters<typeof fillServedForm>[1];

/** Opens a page in a tab. `send` posts the form of the page that the tab shows. */
const openTab = async (handler: Handler, who: string, params = {}, query = "") => {
  const request = (more: Partial<SignedInRequest>) =>
    handler(deps, aSignedInRequest(signedInAs(who), { params, ...more }));
  let shown = await request({ query: new URLSearchParams(query) });
  return {
    form: () => fillServedForm(shown),
    send: async (changes: Changes = {}) => {
      const reply = await request({ method: "POST", form: fillServedForm(shown, changes) });
      if (reply.status !== 303) shown = reply;
      return parsePage(reply);
    },
  };
};
const countEvents = async () => (await deps.seatChanges.listEvents()).length;
const reason = "Theo công văn";

describe.each([
  {
    what: "a person",
    open: () => openTab(correctPerson, "admin", { person: "hoa" }),
    name: "name",
    versions: ["Y Hoa Một", "Y Hoa Hai"],
    load: async () => (await deps.registry.findPerson("hoa"))?.name,
  },
  {
    what: "a unit",
    open: () => openTab(editOrganisation, "lan", { organisation: "htx-po-ko" }),
    name: "place",
    versions: ["xã Một", "xã Hai"],
    load: async () => (await deps.registry.findOrganisation("htx-po-ko"))?.place,
  },
  {
    what: "a cluster",
    open: () => openTab(editCluster, "desk", { year: "2022", cluster: "tay-nguyen" }),
    name: "name",
    versions: ["Cụm Một", "Cụm Hai"],
    load: async () => (await deps.registry.findCluster("tay-nguyen", 2022))?.name,
  },
  {
    what: "a season's dates",
    open: () => openTab(serveSeasonEdit, "desk", { season: "nam-2022" }),
    name: "closes",
    versions: ["05/03/2023", "06/04/2023"],
    load: async () => (await deps.registry.findSeason("nam-2022"))?.closes.split("-").toReversed().join("/"),
  },
] as const)("editing $what", ({ open, name, versions: [first, second], load }) => {
  it("in two tabs shows both versions, and saves the second on the next press", async () => {
    const [one, two] = [await open(), await open()];
    expect((await one.send({ [name]: first, reason })).status).toBe(303);
    const conflict = await two.send({ [name]: second, reason });
    expect(conflict.status).toBe(409);
    expect(conflict.statuses.join()).toMatch(new RegExp(`${first}.*${second}`, "u"));
    expect(await load()).toBe(first);
    expect((await two.send()).status).toBe(303);
    expect(await load()).toBe(second);
  });

  it("twice with one form is logged once", async () => {
    const [tab, before] = [await open(), await countEvents()];
    const send = async () => (await tab.send({ [name]: first, reason })).status;
    expect([await send(), await send(), await countEvents()]).toEqual([303, 303, before + 1]);
  });
});

describe("a pledge in two tabs", () => {
  const pledge = { titles: "FLAG_VCA", position: "Giám đốc" };
  const openTabs = async () => {
    const { year, findPledge } = await setUpCampaign(deps);
    const open = () => openTab(registerUnit, "hoa", { campaign: year.id, unit: "htx-po-ko" });
    const [one, two] = [await open(), await open()];
    const lastRow = [...one.form().keys()].filter((name) => name.startsWith("figure-")).length - 1;
    return { one, two, lastRow, load: () => findPledge("htx-po-ko") };
  };

  it("shows both versions, and needs a new consent to sign the merged one", async () => {
    const { one, two, load } = await openTabs();
    await one.send({ ...pledge, "figure-0": "111", "figure-1": "7" });
    const conflict = await two.send({ ...pledge, "figure-0": "222" });
    expect([conflict.status, conflict.statuses.join()]).toEqual([409, expect.stringMatching(/111.*222/u)]);
    expect((await two.send()).status).toBe(422);
    expect((await load())?.version).toBe(1);
    expect((await two.send({ consent: "yes" })).status).toBe(303);
    expect((await load())?.targets.map(({ figure }) => figure)).toEqual([222, 7]);
  });

  it("keeps each figure with its own target, and takes a resubmission for no conflict", async () => {
    const { one, two, lastRow, load } = await openTabs();
    const ocop = {
      ...pledge,
      [`name-${lastRow}`]: "OCOP",
      [`unit-${lastRow}`]: "loại",
      [`figure-${lastRow}`]: "3",
    };
    expect([(await one.send(ocop)).status, (await one.send(ocop)).status]).toEqual([303, 303]);
    const row = lastRow - 1;
    await two.send({ ...pledge, [`name-${row}`]: "Việc làm", [`figure-${row}`]: "40" });
    await two.send({ consent: "yes" });
    expect((await load())?.targets).toEqual([{ name: "Việc làm", unit: "", figure: 40 }]);
  });
});

it("extending a campaign's registration in two tabs shows both deadlines", async () => {
  const { year } = await setUpCampaign(deps);
  const open = () => openTab(launchCampaign, "desk", {}, `year=${year.id}`);
  const [one, two] = [await open(), await open()];
  expect((await one.send({ until: "5/3/2022" })).status).toBe(303);
  const conflict = await two.send({ until: "6/4/2022" });
  expect([conflict.status, conflict.statuses.join()]).toEqual([
    409,
    expect.stringMatching(/05\/03\/2022.*6\/4\/2022/u),
  ]);
});

it("a new cluster that is sent twice is created once, but its name is taken for another", async () => {
  const tab = await openTab(editCluster, "desk", { year: "2023", cluster: "new" });
  const cluster = { name: "Cụm hai", leader: "lm-kon-tum", members: ["lm-kon-tum", "lm-gia-lai"] };
  const before = await countEvents();
  expect([(await tab.send(cluster)).status, (await tab.send(cluster)).status]).toEqual([303, 303]);
  expect(await countEvents()).toBe(before + 1);
  expect((await tab.send({ ...cluster, leader: "lm-gia-lai" })).status).toBe(422);
});

describe("typed values", () => {
  const season = {
    name: "Đợt mới",
    year: "năm 2023",
    opens: "1/2/2023",
    closes: "ngày 5 tháng 3 năm 2023",
    campaign: "new",
    campaignName: "Phong trào mới",
    campaignFrom: "2023-01-01",
    campaignUntil: "9999-12-31",
  };

  it("open a season, with dates day first and a campaign name of any usual length", async () => {
    const tab = await openTab(openSeason, "desk", {}, "like=nam-2022");
    const awards = ["MERIT_CHAIR", "FLAG_VCA"];
    const campaignName = "Phong trào thi đua ".repeat(15).trim();
    expect((await tab.send({ ...season, awards, campaignName })).status).toBe(303);
    const saved = await deps.registry.findSeason("dot-moi");
    expect(saved).toMatchObject({ year: 2023, opens: "2023-02-01", closes: "2023-03-05", awards });
    expect(await deps.registry.findCampaign(saved!.campaignId)).toMatchObject({
      name: campaignName,
      until: "9999-12-31",
    });
  });

  it.each([
    [{ campaignName: "Mùa vàng 🌾" }, "U+1F33E"],
    [{ opens: "1/2/23" }, "01/02/2023"],
    [{ awards: ["FLAG_VCA", "NO_SUCH_AWARD"] }, "không còn trong danh sách"],
  ])("%j are queried, and open no season", async (changes, message) => {
    const tab = await openTab(openSeason, "desk", {}, "like=nam-2022");
    expect((await tab.send({ ...season, ...changes })).alerts.join()).toContain(message);
    expect(await deps.registry.findSeason("dot-moi")).toBeUndefined();
  });

  it("of a regulation are read day first, whatever the browser's locale, and survive its preview", async () => {
    const tab = await openTab(enterRegulation, "admin");
    const unprintable = await tab.send({
      issuer: "Liên minh 🌾",
      from: "5/11/2022",
      passing: "percent",
      percent: "⅔",
    });
    expect(unprintable.alerts.join()).toContain("U+1F33E");
    expect(unprintable.labelled("Ngày có hiệu lực")?.getAttribute("type")).toBe("text");
    expect(unprintable.text).toMatch(/Ngày\/tháng\/năm.*05\/11\/2022.*Được hiểu là 2\/3/u);
    const scope = { bodies: ["cluster", "council"], awards: "FLAG_VCA" };
    const preview = await tab.send({
      ...scope,
      number: "45/QĐ",
      issuer: "Liên minh",
      date: "01/09/2022",
      subject: "Về việc ban hành Quy chế bình xét",
      note: reason,
    });
    expect([preview.status, preview.text]).toEqual([200, expect.stringContaining("05/11/2022")]);
    await tab.send({ step: "edit" });
    expect(tab.form().getAll("bodies")).toEqual(scope.bodies);
  });

  it("of a merger report an unprintable name", async () => {
    const tab = await openTab(mergeAlliances, "admin");
    expect((await tab.send({ name: "Liên minh 🌾" })).alerts.join()).toContain("U+1F33E");
  });

  it.each([
    ["0912.345.678", "0912.345.678"],
    ["3821 4567", "3821 4567"],
    ["ĐT: 0912 345 678", "0912345678"],
  ])("keep the phone number %s of a join request as %s", (phone, stored) => {
    const input = {
      unit: "HTX Nam Yang",
      province: "Kon Tum",
      name: "Ksor Mai",
      position: "Giám đốc",
      email: "mai@htx.example",
      phone,
    };
    const { values } = joinForm("vi", ["Kon Tum"]).parse(new URLSearchParams(input));
    expect(toJoinRequest(values!).phone).toBe(stored);
  });
});
