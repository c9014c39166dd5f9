// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { launchCampaign } from "#functions/campaigns/launch/launch-campaign.handler.ts";
import { showRegistered } from "#functions/campaigns/register/show-registered.handler.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";
import { registrationForm, setUpCampaign } from "../campaign-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
  deps.setNow("2022-01-10T02:00:00.000Z");
});
afterEach(() => deps.close());

const launch = async (fields?: Readonly<Record<string, string>>, who = "desk") =>
  parsePage(
    await launchCampaign(
      deps,
      aSignedInRequest(signedInAs(who), {
        method: fields ? "POST" : "GET",
        path: "/campaigns/new",
        form: new URLSearchParams(fields),
      }),
    ),
  );
const loadFormDefaults = async () => {
  const page = await launch();
  const year = page.labelled("Năm thi đua")?.getAttribute("value") ?? "";
  const until = page.labelled("Đăng ký đến hết ngày")?.getAttribute("value") ?? "";
  return { campaign: "phong-trao", year, until, pledge: page.labelled("Giao ước")!.textContent };
};

describe("opening the registration of a campaign", () => {
  it("emails each alliance in the year's clusters once, even if the form is resubmitted", async () => {
    const form = await loadFormDefaults();
    expect(form).toMatchObject({ year: "2022", until: "28/02/2022" });
    expect(form.pledge).toContain("cam kết");
    const sent = [await launch(form), await launch(form)];
    expect(sent.map(({ status }) => status)).toEqual([303, 303]);
    const [year, ...others] = await deps.registry.listCampaignYears();
    expect(others).toEqual([]);
    expect(year).toMatchObject({ campaignId: "phong-trao", year: 2022, until: "2022-02-28" });
    expect(deps.mailedTokens("pledge")).toHaveLength(5);
    expect(deps.mails.map(({ to }) => to.personId).toSorted()).toEqual(
      ["dak-lak", "dak-nong", "gia-lai", "kon-tum", "lam-dong"].map((id) => `an-${id}`),
    );
    const response = await showRegistered(deps, aSignedInRequest(signedInAs("desk")));
    expect(parsePage(response).text).toContain("Đang nhận đăng ký đến hết thứ Hai, 28/02/2022");
  });

  it("gives each alliance the site's whole address to pass on", async () => {
    await launch(await loadFormDefaults());
    const { text, html } = deps.mails[0]!;
    for (const body of [text, html]) expect(body.replaceAll("\n", " ")).toContain(`vào ${deps.publicUrl} để đăng nhập`);
  });

  it("shows field errors for invalid input and opens nothing", async () => {
    const form = await loadFormDefaults();
    const cases = [
      [{ year: "2023", until: "2023-02-28" }, "chưa có cụm thi đua"],
      [{ until: "2022-01-09" }, "từ hôm nay"],
      [{ until: "2023-01-01" }, "đến hết năm thi đua"],
      [{ pledge: " " }, "Ghi lời giao ước"],
      [{ campaign: "new" }, "Ghi tên phong trào"],
    ] as const;
    for (const [overrides, message] of cases) {
      const page = await launch({ ...form, ...overrides });
      expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining(message)]);
    }
    const early = await launch({ ...form, year: "2023", until: "2023-02-28" });
    const toClusters = "/registry?year=2023#clusters";
    expect(early.links.map(({ href }) => href)).toContain(toClusters);
    const query = new URLSearchParams("year=2023");
    const registry = parsePage(await showRegistry(deps, aSignedInRequest(signedInAs("desk"), { query })));
    expect(registry.links.map(({ href }) => href)).toContain("/registry/clusters/2023/new");
    expect(await deps.registry.listCampaignYears()).toEqual([]);
    expect(deps.mails).toEqual([]);
    await launch(form);
    expect((await launch({ ...form, until: "2022-02-27" })).alerts.join()).toContain("Chỉ gia hạn được");
  });

  it("extends the deadline and reminds the alliances that have not signed", async () => {
    const form = await loadFormDefaults();
    await launch(form);
    deps.setNow("2022-03-02T02:00:00.000Z");
    const extended = { ...form, until: "2022-03-31" };
    expect([await launch(extended), await launch(extended)].map(({ status }) => status)).toEqual([303, 303]);
    expect(await deps.registry.listCampaignYears()).toMatchObject([{ until: "2022-03-31" }]);
    expect(deps.mails.map(({ subject }) => subject.startsWith("Nhắc"))).toEqual([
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
});

describe("correcting the pledge's text", () => {
  const correction = { campaign: "phong-trao", year: "2022", until: "2022-02-28", pledge: "Lời đã sửa." };

  it("needs no new deadline, and sends no second invitation", async () => {
    const campaign = await setUpCampaign(deps);
    expect([(await launch(correction)).status, (await launch(correction)).status]).toEqual([303, 303]);
    expect((await campaign.byLink("an-kon-tum")).text).toContain("Lời đã sửa.");
    expect(deps.mails).toHaveLength(5);
  });

  it("is refused once a unit has signed", async () => {
    const campaign = await setUpCampaign(deps);
    await campaign.byLink("an-kon-tum", registrationForm);
    expect((await launch(correction)).alerts.join()).toContain("Đã có đơn vị ký");
    expect(await deps.registry.listCampaignYears()).toEqual([campaign.year]);
  });

  it("is shown to a unit that had the former text open before it can sign", async () => {
    const campaign = await setUpCampaign(deps);
    await launch(correction);
    const stale = await campaign.byLink("an-kon-tum", { ...registrationForm, correctedAt: "" });
    expect([stale.status, await campaign.findPledge("lm-kon-tum")]).toEqual([409, undefined]);
    expect((await campaign.byLink("an-kon-tum", { ...registrationForm, correctedAt: deps.clock.now() })).status).toBe(
      303,
    );
  });
});

describe("a request that dies after its save", () => {
  const launchAndDie = (fields: Readonly<Record<string, string>>) => {
    const request = aSignedInRequest(signedInAs("desk"), { method: "POST", form: new URLSearchParams(fields) });
    return cutOff(deps, "registry.launchCampaignYear", (dying) => launchCampaign(dying, request));
  };
  const countInvitations = (until: string) => deps.mails.filter(({ id }) => id.includes(`until-${until}`)).length;

  it("leaves an opening's invitations to the sweep", async () => {
    await launchAndDie(await loadFormDefaults());
    await sweepLater(deps);
    expect([countInvitations("2022-02-28"), deps.mailedTokens("pledge").length]).toEqual([5, 5]);
  });

  it("leaves an extension's reminders to the sweep", async () => {
    const form = await loadFormDefaults();
    await launch(form);
    await launchAndDie({ ...form, until: "2022-03-31" });
    await sweepLater(deps);
    expect(countInvitations("2022-03-31")).toBe(5);
  });
});
