import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { pledgeMessages } from "#functions/campaigns/pledge.messages.ts";
import { matchTargetsToResults } from "#functions/campaigns/targets.rules.ts";
import { scoreSelf } from "#functions/nominations/scores/score-self.handler.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { setUpCampaign } from "#test/functions/campaigns/campaign-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";
import { sampleCriteria, seedScale, withShownScale } from "./scores/scale-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

it("a nomination shows its unit's pledged targets next to the reported results", async () => {
  await seedScale(deps);
  const { register } = await setUpCampaign(deps);
  const form = parse((await register("hoa", "htx-po-ko")).html);
  const nameFields = [0, 1].map((index) => form.querySelector(`input[name=name-${index}]`));
  expect(nameFields.map((field) => field?.getAttribute("value"))).toEqual(sampleCriteria.map(({ name }) => name));
  const [{ name, unit }] = sampleCriteria as [(typeof sampleCriteria)[0]];
  const target = { "name-0": name, "unit-0": unit, "figure-0": "8" };
  await register("hoa", "htx-po-ko", { titles: "FLAG_VCA", position: "Giám đốc", ...target });

  const id = anId("n", 1);
  const post = (fields: Readonly<Record<string, string>>) =>
    aSignedInRequest(signedInAs("hoa"), {
      method: "POST",
      params: { id },
      form: new URLSearchParams(fields),
    });
  await startNomination(deps, post({ id, season: "nam-2022", award: "FLAG_VCA", who: "unit" }));
  await scoreSelf(
    deps,
    await withShownScale(deps, post({ [`reached-${sampleCriteria[0]?.id}`]: "10 HTX, 2 liên hiệp" })),
  );
  const reply = await showDossier(deps, aSignedInRequest(signedInAs("lan"), { params: { id } }));
  const cells = parse(String(reply.body))
    .querySelectorAll(".fold")
    .find((fold) => fold.textContent.startsWith(pledgeMessages.vi.title))!
    .querySelectorAll(".list tbody td[data-label]");
  expect(cells.map((cell) => cell.textContent)).toEqual(["8", "10 HTX, 2 liên hiệp", "125 %"]);
});

it.each([
  ["1.250,5 triệu", 50],
  ["hơn một nghìn", undefined],
])("computes the percentage for %s only if it starts with a figure", (reached, percent) => {
  const criterion = { ...sampleCriteria[0]!, name: "Doanh thu", unit: "triệu" };
  const line = { criterion, self: { reached, evidence: "" } };
  const target = { name: "Doanh thu", unit: "triệu", figure: 2501 };
  expect(matchTargetsToResults([target], [line])).toEqual([
    { ...target, reached, ...(percent !== undefined && { percent }) },
  ]);
});
