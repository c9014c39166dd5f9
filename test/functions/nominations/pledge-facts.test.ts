import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { showNomination } from "../../../functions/nominations/follow/show-nomination.ts";
import { scoreSelf } from "../../../functions/nominations/scores/score-self.ts";
import { startNomination } from "../../../functions/nominations/start/start-nomination.ts";
import { reachedTargets } from "../../../functions/campaigns/targets.rules.ts";
import { visitBy } from "../../support/a-request.ts";
import { anId } from "../../support/a-session.ts";
import { signedIn } from "../../support/invented.ts";
import { storedWorld, type StoredWorld } from "../../support/stored-fixture.ts";
import { aCampaign } from "../campaigns/a-campaign.ts";
import { criteria, giveScale } from "./scores/a-scale.ts";

let world: StoredWorld;
beforeEach(async () => {
  world = await storedWorld();
});
afterEach(() => world.close());

it("a nomination shows what its unit pledged beside what it says to have reached", async () => {
  await giveScale(world);
  const { register } = await aCampaign(world);
  const form = parse((await register("hoa", "htx-po-ko")).html);
  const asked = [0, 1].map((at) => form.querySelector(`input[name=name-${at}]`));
  expect(asked.map((field) => field?.getAttribute("value"))).toEqual(
    criteria.map(({ name }) => name),
  );
  const [{ name, unit }] = criteria as [(typeof criteria)[0]];
  const target = { "name-0": name, "unit-0": unit, "figure-0": "8" };
  await register("hoa", "htx-po-ko", { titles: "FLAG_VCA", position: "Giám đốc", ...target });

  const id = anId("n", 1);
  const post = (fields: Readonly<Record<string, string>>) =>
    visitBy(signedIn("hoa"), {
      method: "POST",
      params: { id },
      form: new URLSearchParams(fields),
    });
  await startNomination(world)(post({ id, season: "nam-2022", award: "FLAG_VCA", who: "unit" }));
  await scoreSelf(world)(post({ [`reached-${criteria[0]?.id}`]: "10 HTX, 2 liên hiệp" }));
  const reply = await showNomination(world)(visitBy(signedIn("lan"), { params: { id } }));
  const cells = parse(String(reply.body)).querySelectorAll("[aria-labelledby=pledge] tbody td");
  expect(cells.map((cell) => cell.textContent)).toEqual(["8", "10 HTX, 2 liên hiệp", "125 %"]);
});

it.each([
  ["1.250,5 triệu", 50],
  ["hơn một nghìn", undefined],
])("of %s the share is told where it begins with a figure", (reached, percent) => {
  const criterion = { ...criteria[0]!, name: "Doanh thu", unit: "triệu" };
  const line = { criterion, self: { reached, evidence: "" } };
  const target = { name: "Doanh thu", unit: "triệu", figure: 2501 };
  expect(reachedTargets([target], [line])).toEqual([
    { ...target, reached, ...(percent !== undefined && { percent }) },
  ]);
});
