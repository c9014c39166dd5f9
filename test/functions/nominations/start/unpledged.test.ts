import { expect, it, onTestFinished } from "vitest";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { toCampaignYearId } from "#schemas/registry/pledge.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

it("warns a unit without a pledge before it fills in the form, if the award needs one", async () => {
  const deps = await voteFixture({ awards: ["FLAG_VCA", "MERIT_BCH"] });
  onTestFinished(deps.close);
  const key = { campaignId: "phong-trao", year: 2022 };
  const year = {
    ...key,
    id: toCampaignYearId(key, deps.hasher),
    name: "Phong trào",
    until: "2022-12-01",
    pledge: "Giao ước",
    openedAt: deps.clock.now(),
  };
  await deps.registry.launchCampaignYear(year, undefined, { actor: { kind: "system" }, facts: {} });
  const openForm = async (award: string) => {
    const query = new URLSearchParams({ season: "nam-2022", award });
    return parsePage(await startNomination(deps, aSignedInRequest(signedInAs("hoa"), { query })));
  };

  const { text, links } = await openForm("FLAG_VCA");
  expect(text).toContain("Chưa đăng ký thi đua năm 2022");
  expect(links.map(({ href }) => href)).toContainEqual(expect.stringContaining(year.id));
  expect((await openForm("MERIT_BCH")).text).not.toContain("Chưa đăng ký thi đua");
});
