import { expect, it, onTestFinished } from "vitest";
import { admitLate } from "#functions/campaigns/late/admit-late.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { setUpCampaign } from "../campaign-fixture.ts";

it("admits a unit found by the middle of its name, through the link that widens the search", async () => {
  const deps = await storedFixture();
  onTestFinished(() => deps.close());
  const { year } = await setUpCampaign(deps);
  const send = async (request: Parameters<typeof aSignedInRequest>[1]) =>
    parsePage(
      await admitLate(deps, aSignedInRequest(signedInAs("desk"), { ...request, params: { campaign: year.id } })),
    );
  const byEnd = await send({ query: new URLSearchParams({ q: "htx po" }) });
  expect(byEnd.html).not.toContain("htx-po-ko");
  const link = byEnd.links.find(({ href }) => href.includes("anywhere"));
  const query = new URLSearchParams(link?.href.split("?")[1]);
  const anywhere = await send({ query });
  expect(anywhere.html).toContain("htx-po-ko");
  expect(anywhere.html).toContain('name="anywhere"');
  const form = new URLSearchParams([...query, ["unit", "htx-po-ko"], ["reason", "Mới thành lập."]]);
  expect((await send({ method: "POST", form })).status).toBe(303);
});
