import { launchCampaign } from "#functions/campaigns/launch/launch-campaign.handler.ts";
import { registerByLink } from "#functions/campaigns/register/register-by-link.handler.ts";
import { registerUnit } from "#functions/campaigns/register/register-unit.handler.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";

type Fields = Readonly<Record<string, string>>;

/** Valid campaign registration form fields, as a browser would post them. */
export const registrationForm = {
  titles: "FLAG_VCA",
  position: "Giám đốc",
  "name-0": "Doanh thu cả năm",
  "unit-0": "triệu đồng",
  "figure-0": "2.500",
} as const;

/**
 * Launches the 2022 campaign in January, open until the end of February, and returns helpers to
 * register units.
 */
export const setUpCampaign = async (deps: StoredFixture) => {
  deps.setNow("2022-01-10T02:00:00.000Z");
  const form = { campaign: "phong-trao", year: "2022", until: "2022-02-28", pledge: "Cam kết." };
  await launchCampaign(deps, aSignedInRequest(signedInAs("desk"), { method: "POST", form: new URLSearchParams(form) }));
  const [year] = await deps.registry.listCampaignYears();
  const buildRequest = (who: string, unit: string, fields?: Fields, query = "") =>
    aSignedInRequest(signedInAs(who), {
      path: `/campaigns/${year!.id}/units/${unit}`,
      query: new URLSearchParams(query),
      method: fields ? "POST" : "GET",
      params: { campaign: year!.id, unit },
      form: new URLSearchParams(fields),
    });
  return {
    year: year!,
    /**
     * Opens the newest pledge link emailed to `who`, or submits its form when `fields` is given.
     */
    byLink: async (who: string, fields?: Fields) =>
      parsePage(
        await registerByLink(deps, linkRequestBuilder("pledge")(deps.mailedTokens("pledge", who).at(-1) ?? "", fields)),
      ),
    /**
     * Opens a unit's registration form as the signed-in user `who`, or submits it when `fields` is
     * given.
     */
    register: async (who: string, unit: string, fields?: Fields, query?: string) =>
      parsePage(await registerUnit(deps, buildRequest(who, unit, fields, query))),
    findPledge: async (unit: string) => (await deps.registry.findPledges(year!, [unit]))[0],
  };
};
