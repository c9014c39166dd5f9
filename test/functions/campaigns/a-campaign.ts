import { launchCampaign } from "../../../functions/campaigns/launch/launch-campaign.ts";
import { registerByLink } from "../../../functions/campaigns/register/register-by-link.ts";
import { registerUnit } from "../../../functions/campaigns/register/register-unit.ts";
import { visitBy, visitByLink } from "../../support/a-request.ts";
import { signedIn } from "../../support/invented.ts";
import { pageOf } from "../../support/page-reader.ts";
import type { StoredWorld } from "../../support/stored-fixture.ts";

type Fields = Readonly<Record<string, string>>;

/** What a unit fills in, as a browser would post it. */
export const registering = {
  titles: "FLAG_VCA",
  position: "Giám đốc",
  "name-0": "Doanh thu cả năm",
  "unit-0": "triệu đồng",
  "figure-0": "2.500",
} as const;

/** Opens the registration for 2022 in January, until the end of February, and lets units register. */
export const aCampaign = async (world: StoredWorld) => {
  world.setNow("2022-01-10T02:00:00.000Z");
  const form = { campaign: "phong-trao", year: "2022", until: "2022-02-28", pledge: "Cam kết." };
  await launchCampaign(world)(
    visitBy(signedIn("desk"), { method: "POST", form: new URLSearchParams(form) }),
  );
  const [year] = await world.registry.campaignYears();
  const at = (who: string, unit: string, fields?: Fields, query = "") =>
    visitBy(signedIn(who), {
      path: `/campaigns/${year!.id}/units/${unit}`,
      query: new URLSearchParams(query),
      method: fields ? "POST" : "GET",
      params: { campaign: year!.id, unit },
      form: new URLSearchParams(fields),
    });
  return {
    year: year!,
    /** An alliance, by the newest link that was mailed to somebody. */
    byLink: async (who: string, fields?: Fields) =>
      pageOf(
        await registerByLink(world)(
          visitByLink("pledge")(world.mailedTokens("pledge", who).at(-1) ?? "", fields),
        ),
      ),
    /** A unit, by somebody who is signed in. */
    register: async (who: string, unit: string, fields?: Fields, query?: string) =>
      pageOf(await registerUnit(world)(at(who, unit, fields, query))),
    pledgeOf: async (unit: string) => (await world.registry.pledges(year!, [unit]))[0],
  };
};
