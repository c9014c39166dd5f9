import { afterEach, beforeEach, expect, it } from "vitest";
import { launchCampaign } from "#functions/campaigns/launch/launch-campaign.handler.ts";
import { openSeason } from "#functions/seasons/open-season.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { fillServedForm } from "#test/support/served-form.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture({ ...sampleRegistry, campaigns: [], seasons: [] });
  deps.setNow("2022-03-01T03:00:00.000Z");
});
afterEach(() => deps.close());

const asDesk = (form?: URLSearchParams) =>
  aSignedInRequest(signedInAs("desk"), { query: new URLSearchParams("like="), ...(form && { method: "POST", form }) });
const launch = async (changes = {}) =>
  launchCampaign(deps, asDesk(fillServedForm(await launchCampaign(deps, asDesk()), changes)));
const open = async (changes = {}) =>
  openSeason(deps, asDesk(fillServedForm(await openSeason(deps, asDesk()), changes)));

const warning = "Giao ước sẽ không được kiểm tra";

it("proposes the campaign that has the year's registration, and extends it to cover the season", async () => {
  await launch({ campaignName: "Hợp tác xã đổi mới", campaignUntil: "31/03/2022" });
  expect(parsePage(await openSeason(deps, asDesk())).text).not.toContain(warning);
  expect((await open()).status).toBe(303);
  expect(await deps.registry.listSeasons()).toMatchObject([{ campaignId: "hop-tac-xa-doi-moi", closes: "2022-05-30" }]);
  expect(await deps.registry.findCampaign("hop-tac-xa-doi-moi")).toMatchObject({ until: "2022-05-30" });
});

it("proposes the season's campaign for a registration that is opened afterwards", async () => {
  deps.setNow("2022-04-01T03:00:00.000Z");
  expect(parsePage(await openSeason(deps, asDesk())).text).toContain(warning);
  await open();
  await launch();
  const [season] = await deps.registry.listSeasons();
  expect(await deps.registry.listCampaignYears()).toMatchObject([{ campaignId: season?.campaignId, year: 2022 }]);
});

it("questions a required pledge under another campaign once, and names the right one", async () => {
  await launch({ campaignName: "Hợp tác xã đổi mới" });
  const questioned = await open({ campaign: "new" });
  expect([questioned.status, parsePage(questioned).text]).toEqual([
    422,
    expect.stringContaining("ở “Hợp tác xã đổi mới”"),
  ]);
  expect(await deps.registry.listSeasons()).toEqual([]);
  expect((await openSeason(deps, asDesk(fillServedForm(questioned)))).status).toBe(303);
});

it("does not question an optional pledge", async () => {
  await launch({ campaignName: "Hợp tác xã đổi mới" });
  expect((await open({ campaign: "new", pledge: "optional" })).status).toBe(303);
});
